import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.ZooKeeper;

/** L10: a notification does not mean that the client holds the lock. */
final class Recheck extends QueueClient {
  Recheck(ZooKeeper zk, String dir) {
    super(zk, dir);
  }

  /** Bug: the predecessor may have given up waiting. */
  void enterOnWakeUp() throws Exception {
    // region no-recheck
    while (true) {
      String prev = findPredecessor();
      if (prev == null) return;  // acquired
      latch = new CountDownLatch(1);
      if (!watch(prev)) continue;
      latch.await();
      return;  // assumes it is first
    }
    // endregion
  }

  /** Fix: only the list says which client holds the lock. */
  void recheckOnWakeUp() throws Exception {
    // region recheck
    while (true) {
      String prev = findPredecessor();
      if (prev == null) return;  // acquired
      latch = new CountDownLatch(1);
      if (!watch(prev)) continue;
      latch.await();
    }
    // endregion
  }
}
