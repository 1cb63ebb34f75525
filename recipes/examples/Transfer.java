import static java.util.Arrays.asList;

import java.util.Collections;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMultiLock;
import org.apache.curator.retry.RetryOneTime;

/**
 * L50: a transfer locks two accounts. Usage: Transfer CONNECT given|sorted
 * PAYER_PATH PAYEE_PATH
 */
public final class Transfer {
  private final CuratorFramework zk;

  private Transfer(CuratorFramework zk) {
    this.zk = zk;
  }

  /** Bug: deadlocks with a transfer in the opposite direction. */
  void inGivenOrder(String payer, String payee) throws Exception {
    List<String> paths;
    InterProcessMultiLock lock;
    // region given
    paths = asList(payer, payee);
    lock =
      new InterProcessMultiLock(
        zk, paths);
    lock.acquire();
    try { transfer(); }
    finally { lock.release(); }
    // endregion
  }

  /** Fix: every client locks in the same order. */
  void inSortedOrder(String payer, String payee) throws Exception {
    List<String> paths;
    InterProcessMultiLock lock;
    // region sorted
    paths = asList(payer, payee);
    Collections.sort(paths);
    lock =
      new InterProcessMultiLock(
        zk, paths);
    lock.acquire();
    try { transfer(); }
    finally { lock.release(); }
    // endregion
  }

  private void transfer() {
    System.out.println("transferred");
  }

  public static void main(String[] args) throws Exception {
    if (args.length != 4 || !args[1].matches("given|sorted")) {
      System.err.println(
          "Usage: Transfer CONNECT given|sorted PAYER_PATH PAYEE_PATH");
      System.exit(2);
    }
    try (var zk = CuratorFrameworkFactory.newClient(
        args[0], 4000, 60000, new RetryOneTime(100))) {
      zk.start();
      if (args[1].equals("sorted")) {
        new Transfer(zk).inSortedOrder(args[2], args[3]);
      } else {
        new Transfer(zk).inGivenOrder(args[2], args[3]);
      }
    }
  }
}
