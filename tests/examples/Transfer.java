import java.util.Arrays;
import java.util.Collections;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMultiLock;
import org.apache.curator.retry.RetryOneTime;

/** The code of lesson L50. Usage: Transfer CONNECT given|sorted PAYER_PATH PAYEE_PATH. */
public class Transfer {
  public static void main(String[] args) throws Exception {
    try (var zk = CuratorFrameworkFactory.newClient(args[0], 4000, 60000, new RetryOneTime(100))) {
      zk.start();
      var paths = Arrays.asList(args[2], args[3]);
      if (args[1].equals("sorted")) {
        Collections.sort(paths);
      }
      var lock = new InterProcessMultiLock(zk, paths);
      lock.acquire();
      try {
        System.out.println("transferred");
      } finally {
        lock.release();
      }
    }
  }
}
