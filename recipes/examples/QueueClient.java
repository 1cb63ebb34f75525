import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * The steps of one attempt to acquire a lock, shared by the lessons'
 * listings. It does not handle session loss; FairLock.java is the complete
 * lock.
 */
class QueueClient {
  final ZooKeeper zk;
  final String dir;
  String node;
  volatile CountDownLatch latch;
  Watcher watcher = event -> latch.countDown();

  QueueClient(ZooKeeper zk, String dir) {
    this.zk = zk;
    this.dir = dir;
  }

  String create(String prefix) throws Exception {
    return zk.create(dir + "/" + prefix, new byte[0], Ids.OPEN_ACL_UNSAFE,
        CreateMode.EPHEMERAL_SEQUENTIAL);
  }

  /** Throws NoNodeException if the node is gone. */
  Stat stat(String path) throws Exception {
    Stat stat = zk.exists(path, false);
    if (stat == null) throw new NoNodeException(path);
    return stat;
  }

  String[] sortedChildren() throws Exception {
    return zk.getChildren(dir, false).stream()
        .sorted(Comparator.comparing(n -> n.substring(n.length() - 10)))
        .toArray(String[]::new);
  }

  /** Lists the children. Returns null if this client's node is first. */
  String findPredecessor() throws Exception {
    String[] names = sortedChildren();
    int i = Arrays.asList(names).indexOf(node.substring(dir.length() + 1));
    if (i < 0) throw new NoNodeException(node);
    return i == 0 ? null : dir + "/" + names[i - 1];
  }

  /** Sets a watch that opens the latch. Returns false on NoNode. */
  boolean watch(String path) throws Exception {
    try {
      zk.getData(path, watcher, null);
      return true;
    } catch (NoNodeException e) {
      return false;
    }
  }

  /** Returns false on a timeout, and leaves the node in the queue. */
  boolean awaitTurn(long time, TimeUnit unit) throws Exception {
    long start = System.nanoTime();
    while (true) {
      String prev = findPredecessor();
      if (prev == null) return true;
      latch = new CountDownLatch(1);
      if (!watch(prev)) continue;
      long left = unit.toNanos(time) - (System.nanoTime() - start);
      if (!latch.await(left, NANOSECONDS)) return false;
    }
  }

  void acquire() throws Exception {
    node = create("lock-");
    awaitTurn(Long.MAX_VALUE, NANOSECONDS);
  }

  void deleteOwnNode() throws Exception {
    deleteWithRetry(node);
  }

  /** Retries until the outcome is known. */
  void deleteWithRetry(String node) throws Exception {
    // region delete
    while (true) {
      try {
        zk.delete(node, -1);
        return;
      } catch (NoNodeException e) {
        return;  // already deleted
      } catch (ConnectionLossException e) {
        continue;  // safe to repeat
      }
    }
    // endregion
  }
}
