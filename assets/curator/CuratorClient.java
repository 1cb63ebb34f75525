import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.PredicateResults;
import org.apache.curator.framework.recipes.locks.StandardLockInternalsDriver;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.data.Stat;

/**
 * An InterProcessMutex that a live run controls through standard input. The
 * other end is app/live/worker/curator_process.h. The driver methods only
 * report what Curator does.
 */
public final class CuratorClient extends StandardLockInternalsDriver {
  /** The mutex belongs to a thread, so all calls are made on this one. */
  private final ExecutorService owner = Executors.newSingleThreadExecutor();
  private CuratorFramework client;
  private InterProcessMutex mutex;
  private String node;
  private Thread acquiring;
  private boolean cancelled;

  @Override
  public String createsTheLock(CuratorFramework source, String path, byte[] data)
      throws Exception {
    node = super.createsTheLock(source, path, data);
    System.out.println("node " + node);
    return node;
  }

  @Override
  public PredicateResults getsTheLock(CuratorFramework source,
      List<String> children, String own, int leases) throws Exception {
    PredicateResults result = super.getsTheLock(source, children, own, leases);
    if (!result.getsTheLock()) {
      System.out.println("waits " + result.getPathToWatch());
    }
    return result;
  }

  private static CuratorFramework newClient(String servers, int sessionMs) {
    return CuratorFrameworkFactory.builder().connectString(servers)
        .sessionTimeoutMs(sessionMs).connectionTimeoutMs(sessionMs)
        .retryPolicy(new RetryForever(200)).defaultData(new byte[0])
        .ensembleTracker(false) // It would bypass the relays.
        .zookeeperFactory((hosts, timeout, watcher, readOnly) ->
            new ZooKeeper(hosts, timeout, watcher, readOnly, new InOrder(hosts)))
        .build();
  }

  private void connect(String[] arguments) {
    client = newClient(arguments[0], Integer.parseInt(arguments[1]));
    mutex = new InterProcessMutex(client, arguments[2], this);
    client.getConnectionStateListenable().addListener(
        (source, state) -> answer(() -> describe(state)));
    client.start();
  }

  private String describe(ConnectionState state) throws Exception {
    if (!state.isConnected()) {
      return state == ConnectionState.LOST ? "lost" : "suspended";
    }
    ZooKeeper zk = client.getZookeeperClient().getZooKeeper();
    return "connected " + zk.getSessionId() + " " + zk.getSessionTimeout()
        + String.format(" %032x", new BigInteger(1, zk.getSessionPasswd()));
  }

  /** A timeout of 0 waits forever, and a negative one does not wait. */
  private String acquire(long timeoutMs) throws Exception {
    try {
      if (!setAcquiring(Thread.currentThread())) {
        return "cancelled";
      }
      if (timeoutMs == 0) {
        mutex.acquire();
      } else if (!mutex.acquire(Math.max(timeoutMs, 0), TimeUnit.MILLISECONDS)) {
        return "timeout";
      }
    } catch (InterruptedException e) {
      return "cancelled";
    } finally {
      setAcquiring(null);
    }
    Stat stat = client.checkExists().forPath(node);
    if (stat != null) {
      return "acquired " + stat.getCzxid();
    }
    mutex.release(); // The session expired before the token could be read.
    return acquire(timeoutMs);
  }

  private synchronized boolean setAcquiring(Thread thread) {
    acquiring = thread;
    Thread.interrupted();
    return !cancelled;
  }

  private synchronized void cancel() {
    cancelled = true;
    if (acquiring != null) {
      acquiring.interrupt();
    }
  }

  private String call(String[] command) throws Exception {
    switch (command[0]) {
      case "acquire":
        return acquire(Long.parseLong(command[1]));
      case "reenter":
        mutex.acquire();
        return "done";
      case "extra":
        try {
          mutex.release();
        } catch (IllegalMonitorStateException e) {
          return "threw";
        }
        throw new IllegalStateException("release() succeeded without the lock");
      case "leave":
        mutex.release();
        return "done";
      default:
        while (mutex.isOwnedByCurrentThread()) {
          mutex.release();
        }
        return "released";
    }
  }

  private static void answer(Callable<String> action) {
    try {
      System.out.println(action.call());
    } catch (Exception e) {
      System.out.println("failed " + e.toString().replace('\n', ' '));
    }
  }

  public static void main(String[] args) throws Exception {
    System.setOut(new java.io.PrintStream(System.out, true, "UTF-8"));
    CuratorClient self = new CuratorClient();
    // Loads most classes before the run begins. This client is never started.
    new InterProcessMutex(newClient("unused", 1000), "/unused");
    Scanner input = new Scanner(System.in, "UTF-8");
    System.out.println("done");
    while (input.hasNextLine()) {
      String[] command = input.nextLine().split(" ", 2);
      if (command[0].equals("connect")) {
        self.connect(command[1].split(" ", 3));
      } else if (command[0].equals("cancel")) {
        self.cancel();
      } else {
        self.owner.execute(() -> answer(() -> self.call(command)));
      }
    }
    System.exit(0);
  }

  /** Tries the servers in the scenario's order instead of a random one. */
  private static final class InOrder implements HostProvider {
    private final List<InetSocketAddress> servers;
    private int next;
    private int failures;

    InOrder(String hosts) {
      servers = new ConnectStringParser(hosts).getServerAddresses();
    }

    @Override
    public int size() {
      return servers.size();
    }

    @Override
    public InetSocketAddress next(long spinDelayMs) {
      if (failures > 0 && failures % size() == 0) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(spinDelayMs));
      }
      failures++;
      InetSocketAddress server = servers.get(next++ % size());
      return new InetSocketAddress(server.getHostString(), server.getPort());
    }

    @Override
    public void onConnected() {
      failures = 0;
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> addresses,
        InetSocketAddress current) {
      return false;
    }
  }
}
