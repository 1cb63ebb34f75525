import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionStateListener;
import org.apache.curator.retry.ExponentialBackoffRetry;

public final class MutexExample {
  public static void main(String[] args) throws Exception {
    try (CuratorFramework client = CuratorFrameworkFactory.builder()
        .connectString(args[0])
        .sessionTimeoutMs(30_000)
        .retryPolicy(new ExponentialBackoffRetry(200, 5))
        .build()) {
      client.start();
      if (!client.blockUntilConnected(30, TimeUnit.SECONDS)) {
        throw new IOException("Cannot connect to " + args[0]);
      }
      // Do not share a mutex between threads. Pass it to nested calls.
      var mutex = new InterProcessMutex(client, "/locks/stock");
      updateStock(client, mutex);
    }
  }

  static void updateStock(CuratorFramework client, InterProcessMutex mutex)
      throws Exception {
    var inDoubt = new AtomicBoolean();
    ConnectionStateListener listener = (source, state) -> {
      if (!state.isConnected()) { // SUSPENDED or LOST
        inDoubt.set(true);
      }
    };
    client.getConnectionStateListenable().addListener(listener);
    try {
      if (!mutex.acquire(30, TimeUnit.SECONDS)) {
        throw new TimeoutException("The lock is busy");
      }
      try {
        for (int batch = 1; batch <= 5; batch++) {
          if (inDoubt.get()) {
            throw new IOException("The lock may have been lost");
          }
          // Your work goes here. Writes still need a fencing token.
          System.out.println("batch " + batch);
          Thread.sleep(1000);
        }
      } finally {
        mutex.release();
      }
    } finally {
      client.getConnectionStateListenable().removeListener(listener);
    }
  }
}
