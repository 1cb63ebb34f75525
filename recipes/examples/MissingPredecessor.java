import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.ZooKeeper;

/** L09: the predecessor is deleted between the list and the watch. */
final class MissingPredecessor extends QueueClient {
  MissingPredecessor(ZooKeeper zk, String dir) {
    super(zk, dir);
  }

  /** Bug: waits for a notification that will never come. */
  void ignoreNoNode() throws Exception {
    // region ignore
    while (true) {
      String prev = findPredecessor();
      if (prev == null) return;  // acquired
      latch = new CountDownLatch(1);
      watch(prev);  // false on NoNode
      latch.await();
    }
    // endregion
  }

  /** Bug: the predecessor may have been only a waiter. */
  void enterOnNoNode() throws Exception {
    // region take-for-lock
    while (true) {
      String prev = findPredecessor();
      if (prev == null) return;  // acquired
      latch = new CountDownLatch(1);
      if (!watch(prev)) return;
      latch.await();
    }
    // endregion
  }

  /** Fix: NoNode means that the list is out of date. */
  void listAgainOnNoNode() throws Exception {
    // region list-again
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
