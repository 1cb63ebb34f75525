import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.ZooKeeper;

/** L11: the notification arrives before the thread starts waiting. */
final class LostWakeUp extends QueueClient {
  LostWakeUp(ZooKeeper zk, String dir) {
    super(zk, dir);
  }

  /** Bug: a notify() that comes before wait() has no effect. */
  void awaitNotify() throws Exception {
    watcher = event -> wake();
    // region wait
    while (true) {
      String prev = findPredecessor();
      if (prev == null) return;  // acquired
      if (!watch(prev)) continue;
      synchronized (this) { wait(); }
    }
    // endregion
  }

  /** Bug: the timeout gives up a lock that this client already owns. */
  void awaitNotifyOrTimeout() throws Exception {
    watcher = event -> wake();
    // region timed-wait
    long end = now() + 5000;
    while (true) {
      String prev = findPredecessor();
      if (prev == null) return;  // acquired
      if (!watch(prev)) continue;
      synchronized (this) {
        // wait(0) would wait forever.
        wait(Math.max(1, end - now()));
      }
      if (now() >= end) giveUp();
    }
    // endregion
  }

  /** Fix: a latch records the notification. */
  void awaitLatch() throws Exception {
    watcher = event -> signal();
    // region latch
    while (true) {
      String prev = findPredecessor();
      if (prev == null) return;  // acquired
      latch = new CountDownLatch(1);
      if (!watch(prev)) continue;
      latch.await();
    }
    // endregion
  }

  // ZooKeeper's event thread runs the next two methods.

  // region notify
  synchronized void wake() {
    notify();
  }
  // endregion

  // region count-down
  void signal() {
    latch.countDown();
  }
  // endregion

  private void giveUp() throws Exception {
    deleteOwnNode();
    throw new TimeoutException();
  }

  private static long now() {
    return NANOSECONDS.toMillis(System.nanoTime());
  }
}
