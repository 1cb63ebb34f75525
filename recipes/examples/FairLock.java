import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * A fair lock on the plain ZooKeeper client. Contenders queue as ephemeral
 * sequential znodes, and each one watches only its predecessor.
 *
 * <p>An instance has its own session, serves one thread and is not reentrant.
 * If its session expires, close it and queue again with a new instance.
 */
public final class FairLock implements Watcher, AutoCloseable {
  private static final Scanner INPUT = new Scanner(System.in);

  private final Semaphore events = new Semaphore(0);
  private final String dir;
  private final ZooKeeper zk;
  private String prefix; // Identifies our znode even if its name is unknown.
  private String node; // The full path of our znode.
  private volatile boolean held;

  public FairLock(String servers, int sessionMs, String dir)
      throws IOException, InterruptedException {
    this.dir = dir;
    this.zk = new ZooKeeper(servers, sessionMs, this);
    if (!events.tryAcquire(30, TimeUnit.SECONDS)) {
      zk.close();
      throw new IOException("Cannot connect to ZooKeeper at " + servers);
    }
  }

  // region enqueue
  private void enqueue(Stat stat) throws KeeperException, InterruptedException {
    prefix = "_c_" + UUID.randomUUID() + "-lock-";
    node = null;
    while (node == null) {
      try {
        // region create
        node = zk.create(dir + "/" + prefix, new byte[0],
            Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL, stat);
        // endregion
      } catch (KeeperException.NoNodeException e) {
        createPath(dir);
      } catch (KeeperException.ConnectionLossException e) {
        // region find
        // The create may have succeeded. Look for our GUID before retrying.
        node = retry(() -> findOwnNode(stat));
        // endregion
      }
    }
  }
  // endregion

  // region acquire
  /** Returns the fencing token. The timeout is checked only while connected. */
  public long acquire(Duration timeout)
      throws KeeperException, InterruptedException, TimeoutException {
    if (held) {
      throw new IllegalStateException("This lock is not reentrant");
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    Stat stat = new Stat();
    // region give-up
    try {
      enqueue(stat);
      awaitTurn(deadline);
      held = true;
      return stat.getCzxid();
    } finally {
      if (!held) {
        deleteOwnNode(); // After a timeout, an interrupt or any other error.
      }
    }
    // endregion
  }
  // endregion

  // region await-turn
  private void awaitTurn(long deadline)
      throws KeeperException, InterruptedException, TimeoutException {
    // create() returns a full path, but getChildren() returns bare names.
    String name = node.substring(dir.length() + 1);
    while (true) {
      // region list
      events.drainPermits();
      List<String> queue = retry(() -> zk.getChildren(dir, false));
      // endregion
      // region look
      queue.removeIf(child -> !child.matches(".*[0-9]{10}"));
      queue.sort(Comparator.comparingInt(FairLock::sequenceOf));
      int position = queue.indexOf(name);
      if (position < 0) {
        throw new KeeperException.NoNodeException(node);
      }
      if (position == 0) {
        return;
      }
      // endregion
      // region watch
      String predecessor = dir + "/" + queue.get(position - 1);
      try {
        retry(() -> zk.getData(predecessor, this, null));
      } catch (KeeperException.NoNodeException e) {
        continue; // Already gone, so no notification would arrive.
      }
      // endregion
      // region wait
      // A notification only means "check the queue again".
      long remaining = deadline - System.nanoTime();
      if (!events.tryAcquire(remaining, TimeUnit.NANOSECONDS)) {
        throw new TimeoutException("Timed out waiting for " + dir);
      }
      // endregion
    }
  }
  // endregion

  // region confirm
  /**
   * Call before each batch of writes. Blocks while disconnected, and returns
   * false if the lock is lost. The writes still need the fencing token.
   */
  public boolean confirmHeld() throws KeeperException, InterruptedException {
    try {
      // Our node was first, and stays first for as long as it exists.
      if (held && retry(() -> findOwnNode(new Stat())) == null) {
        markLost();
      }
    } catch (KeeperException.SessionExpiredException e) {
      markLost();
    }
    return held;
  }
  // endregion

  // region release
  /** Returns false if the lock had been lost, so there was none to release. */
  public boolean release() throws KeeperException, InterruptedException {
    if (held && !deleteOwnNode()) {
      markLost();
    }
    boolean released = held;
    held = false;
    return released;
  }

  /** Returns false if the node was already gone. Interrupts do not stop it. */
  private boolean deleteOwnNode() throws KeeperException {
    boolean interrupted = Thread.interrupted();
    try {
      for (int attempt = 1; ; attempt++) {
        try {
          // After an interrupted create(), we know only the prefix.
          String path = node != null ? node : findOwnNode(new Stat());
          if (path != null) {
            zk.delete(path, -1);
          }
          return path != null;
        } catch (KeeperException.NoNodeException e) {
          return attempt > 1; // An earlier attempt may have deleted it.
        } catch (KeeperException.SessionExpiredException e) {
          return false;
        } catch (KeeperException.ConnectionLossException e) {
          // The outcome is unknown. The name is unique, so a retry is safe.
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
  // endregion

  // region find-own-node
  private String findOwnNode(Stat stat)
      throws KeeperException, InterruptedException {
    sync();
    try {
      for (String name : zk.getChildren(dir, false)) {
        if (name.startsWith(prefix)) {
          zk.getData(dir + "/" + name, false, stat);
          return dir + "/" + name;
        }
      }
    } catch (KeeperException.NoNodeException e) {
      // The directory does not exist, so neither does our node.
    }
    return null;
  }
  // endregion

  private static int sequenceOf(String name) {
    int sequence = Integer.parseInt(name.substring(name.length() - 10));
    if (sequence == Integer.MAX_VALUE) {
      throw new IllegalStateException("Sequence numbers exhausted: " + name);
    }
    return sequence;
  }

  // region session
  /** Runs on the client's event thread, so it must not block. */
  @Override
  public void process(WatchedEvent event) {
    if (held && event.getState() == Event.KeeperState.Disconnected) {
      // The lock may or may not still be ours. confirmHeld() finds out.
      System.out.println("lockstep: suspended");
    } else if (event.getState() == Event.KeeperState.Expired) {
      markLost();
    }
    // Unlike notify(), a permit is kept if no thread is waiting yet.
    events.release();
  }

  private synchronized void markLost() {
    if (held) {
      System.out.println("lockstep: lost");
      held = false;
    }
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
    String path = env.getOrDefault("LOCKSTEP_PATH", "/locks/sku-1");
    int sessionMs =
        Integer.parseInt(env.getOrDefault("LOCKSTEP_SESSION_MS", "10000"));
    long waitSeconds = args.length > 0 ? Long.parseLong(args[0]) : 600;

    // region usage
    try (FairLock lock = new FairLock(servers, sessionMs, path)) {
      long token = lock.acquire(Duration.ofSeconds(waitSeconds));
      try {
        System.out.println("lockstep: acquired " + token);
        // region work
        while (nextWrite() && lock.confirmHeld()) {
          // Send the token with every database write, as in fenced_update.sql.
          System.out.println("write with token " + token);
        }
        // endregion
      } finally {
        // Wait here for any asynchronous writes that are still pending.
        if (lock.release()) {
          System.out.println("lockstep: released");
        }
      }
    } catch (TimeoutException | KeeperException.SessionExpiredException
        | KeeperException.NoNodeException e) {
      System.out.println("lockstep: gave-up");
    }
    // endregion
  }

  /** Each line of input stands for one write, until 'release' or its end. */
  private static boolean nextWrite() {
    System.err.println("Press Enter to write, or type 'release' to finish.");
    return INPUT.hasNextLine() && !INPUT.nextLine().equals("release");
  }
}
