import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * The simplest ZooKeeper lock: the client that creates one ephemeral znode
 * holds it. It is not fair, and every release wakes all waiters.
 *
 * <p>An instance has its own session, serves one thread and is not reentrant.
 * If a method throws, close the instance.
 */
public final class SingleNodeLock implements Watcher, AutoCloseable {
  private final Semaphore events = new Semaphore(0);
  private final String dir;
  private final String node;
  private final ZooKeeper zk;
  private byte[] attemptId;
  private volatile boolean held;

  public SingleNodeLock(String servers, int sessionMs, String dir)
      throws IOException, InterruptedException {
    this.dir = dir;
    this.node = dir + "/lock";
    this.zk = new ZooKeeper(servers, sessionMs, this);
    if (!events.tryAcquire(30, TimeUnit.SECONDS)) {
      zk.close();
      throw new IOException("Cannot connect to ZooKeeper at " + servers);
    }
  }

  // region acquire
  /** Blocks until the lock is ours, and returns the fencing token. */
  public long acquire() throws KeeperException, InterruptedException {
    if (held) {
      throw new IllegalStateException("This lock is not reentrant");
    }
    attemptId = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
    while (true) {
      events.drainPermits();
      Stat stat = new Stat();
      // region create
      try {
        retry(() -> zk.create(node, attemptId, Ids.OPEN_ACL_UNSAFE,
            CreateMode.EPHEMERAL, stat));
        held = true;
        return stat.getCzxid();
      } catch (KeeperException.NoNodeException e) {
        createPath(dir);
        continue;
      } catch (KeeperException.NodeExistsException e) {
        // The lock is taken. Find out by whom.
      }
      // endregion
      // region watch
      byte[] holderId;
      try {
        holderId = retry(() -> zk.getData(node, this, stat));
      } catch (KeeperException.NoNodeException e) {
        continue; // Already released.
      }
      // Not ephemeralOwner: another thread may share the session.
      if (Arrays.equals(holderId, attemptId)) {
        held = true; // Our create succeeded, but its reply was lost.
        return stat.getCzxid();
      }
      // endregion
      // region wait
      events.acquire();
      // endregion
    }
  }
  // endregion

  public void release() throws KeeperException, InterruptedException {
    held = false;
    do {
      // region release
      try {
        zk.delete(node, -1);
        return;
      } catch (KeeperException.NoNodeException e) {
        return;
      } catch (KeeperException.ConnectionLossException e) {
        // If the delete succeeded, the path may be the next holder's by now.
      }
      // endregion
    } while (retry(this::ownsNode));
  }

  // region verify
  private boolean ownsNode() throws KeeperException, InterruptedException {
    sync();
    try {
      return Arrays.equals(zk.getData(node, false, null), attemptId);
    } catch (KeeperException.NoNodeException e) {
      return false;
    }
  }
  // endregion

  // region session
  /** Runs on the client's event thread, so it must not block. */
  @Override
  public void process(WatchedEvent event) {
    if (held && event.getState() == Event.KeeperState.Disconnected) {
      // The lock may or may not still be ours. Pause writes.
      System.out.println("lockstep: suspended");
    } else if (held && event.getState() == Event.KeeperState.Expired) {
      held = false;
      System.out.println("lockstep: lost");
    }
    // Unlike notify(), a permit is kept if no thread is waiting yet.
    events.release();
  }
  // endregion

  private void createPath(String path)
      throws KeeperException, InterruptedException {
    try {
      retry(() -> zk.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE,
          CreateMode.PERSISTENT));
    } catch (KeeperException.NoNodeException e) {
      createPath(path.substring(0, path.lastIndexOf('/')));
      createPath(path);
    } catch (KeeperException.NodeExistsException e) {
      // Another client created it first, which is just as good.
    }
  }

  private interface Request<T> {
    T send() throws KeeperException, InterruptedException;
  }

  /** Repeats a request until it is answered or the session expires. */
  private static <T> T retry(Request<T> request)
      throws KeeperException, InterruptedException {
    while (true) {
      try {
        return request.send();
      } catch (KeeperException.ConnectionLossException e) {
        Thread.sleep(100);
      }
    }
  }

  /** Waits for this server to catch up with the leader. */
  private void sync() throws KeeperException, InterruptedException {
    BlockingQueue<Integer> reply = new ArrayBlockingQueue<>(1);
    zk.sync(dir, (code, path, context) -> reply.add(code), null);
    KeeperException.Code code = KeeperException.Code.get(reply.take());
    if (code != KeeperException.Code.OK) {
      throw KeeperException.create(code, dir);
    }
  }

  /** Ends the session, which also deletes any node that is left. */
  @Override
  public void close() throws InterruptedException {
    zk.close();
  }

  public static void main(String[] args) throws Exception {
    Map<String, String> env = System.getenv();
    String servers = env.getOrDefault("LOCKSTEP_CONNECT", "127.0.0.1:2181");
    // Not the path of the queue locks, which this lock does not exclude.
    String path = env.getOrDefault("LOCKSTEP_PATH", "/locks/sku-3");
    int sessionMs =
        Integer.parseInt(env.getOrDefault("LOCKSTEP_SESSION_MS", "10000"));

    try (SingleNodeLock lock = new SingleNodeLock(servers, sessionMs, path)) {
      long token = lock.acquire();
      try {
        // region work
        // The critical section. Send the token with every database write,
        // as in fenced_update.sql.
        System.out.println("lockstep: acquired " + token);
        waitForReleaseCommand();
        // endregion
      } finally {
        lock.release();
      }
      System.out.println("lockstep: released");
    } catch (KeeperException.SessionExpiredException e) {
      System.out.println("lockstep: gave-up");
    }
  }

  private static void waitForReleaseCommand() {
    Scanner input = new Scanner(System.in);
    while (input.hasNextLine() && !input.nextLine().equals("release")) {
      System.err.println("Type 'release' to finish.");
    }
  }
}
