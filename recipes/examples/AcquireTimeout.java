import static java.util.concurrent.TimeUnit.SECONDS;

import org.apache.zookeeper.ZooKeeper;

/** L14: a client stops waiting while its session is still alive. */
final class AcquireTimeout extends QueueClient {
  AcquireTimeout(ZooKeeper zk, String dir) {
    super(zk, dir);
  }

  /** Bug: the node stays in the queue until the session ends. */
  boolean tryAcquireAndLeaveNode() throws Exception {
    // region leave-node
    node = create("lock-");
    boolean held = false;
    held = awaitTurn(3, SECONDS);
    return held;  // false on a timeout
    // endregion
  }

  /** Fix: leaves the queue after a timeout or an exception. */
  boolean tryAcquire() throws Exception {
    // region delete-node
    node = create("lock-");
    boolean held = false;
    try {
      held = awaitTurn(3, SECONDS);
    } finally {
      if (!held) deleteOwnNode();
    }
    return held;  // false on a timeout
    // endregion
  }
}
