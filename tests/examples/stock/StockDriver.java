import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Scanner;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.apache.curator.framework.CuratorFramework;

/**
 * Shares one StockService between threads. Wrappers around its client and pool
 * hold a call at a named point, so the service needs no test hooks.
 *
 * Arguments: SERVERS JDBC_URL THREADS SESSION_MS IDLE_SECONDS. An input line is
 * "resume", or "CALL sell|restock REQUEST_ID SKU QUANTITY WAIT_MS POINT".
 */
public final class StockDriver {
  private static final Semaphore RESUME = new Semaphore(0);
  private static final ThreadLocal<Call> CURRENT = new ThreadLocal<>();

  private static final class Call {
    private final String id;
    private final String holdAt;
    private final Queue<String> transactions = new ArrayDeque<>();

    Call(String id, String holdAt) {
      this.id = id;
      this.holdAt = holdAt;
    }

    void reachToken() {
      reach("before-token");
      transactions.addAll(List.of("claim", "write"));
    }

    String nextTransaction() {
      return transactions.isEmpty() ? "token-base" : transactions.remove();
    }

    void reach(String point) {
      if (point.equals(holdAt)) {
        report("held " + id + " " + point);
        RESUME.acquireUninterruptibly();
      }
    }
  }

  private static void report(String text) {
    System.out.println("lockstep: " + text.replace('\n', ' '));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(
        StockDriver.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static Object forward(Object target, Method method, Object[] args)
      throws Throwable {
    try {
      return method.invoke(target, args);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static CuratorFramework withPoints(CuratorFramework client) {
    return proxy(CuratorFramework.class, (self, method, args) -> {
      if (method.getName().equals("checkExists")) {
        CURRENT.get().reachToken();
      }
      return forward(client, method, args);
    });
  }

  private static DataSource withPoints(DataSource pool) {
    return proxy(DataSource.class, (self, method, args) -> {
      if (!method.getName().equals("getConnection")) {
        return forward(pool, method, args);
      }
      String transaction = CURRENT.get().nextTransaction();
      CURRENT.get().reach("before-" + transaction);
      return withPoints(pool.getConnection(), transaction);
    });
  }

  private static Connection withPoints(Connection db, String transaction) {
    return proxy(Connection.class, (self, method, args) -> {
      if (method.getName().equals("commit")) {
        CURRENT.get().reach("inside-" + transaction);
      }
      Object result = forward(db, method, args);
      if (method.getName().equals("close")) {
        CURRENT.get().reach("after-" + transaction);
      }
      return result;
    });
  }

  private static void call(StockService service, String line) {
    var words = new Scanner(line);
    String id = words.next();
    boolean isRestock = words.next().equals("restock");
    try {
      var order =
          new StockService.Order(words.next(), words.next(), words.nextInt());
      Duration maxWait = Duration.ofMillis(words.nextInt());
      CURRENT.set(new Call(id, words.next()));
      StockService.Result result = isRestock
          ? service.restock(order, maxWait)
          : service.sell(order, maxWait);
      report("reply " + id + " " + result);
    } catch (Exception e) {
      report("reply " + id + " " + e);
    }
  }

  public static void main(String[] args) throws Exception {
    int threadCount = Integer.parseInt(args[2]);
    int sessionMs = Integer.parseInt(args[3]);
    int idleSeconds = Integer.parseInt(args[4]);
    DataSource pool = StockService.openPool(args[1], idleSeconds);
    CuratorFramework client = StockService.startClient(args[0], sessionMs);
    client.getConnectionStateListenable()
        .addListener((source, state) -> report("state " + state));
    client.blockUntilConnected();
    var service = new StockService(withPoints(client), withPoints(pool));
    ExecutorService threads = Executors.newFixedThreadPool(threadCount);
    long session = client.getZookeeperClient().getZooKeeper().getSessionId();
    report("session " + session);

    var input = new Scanner(System.in);
    while (input.hasNextLine()) {
      String line = input.nextLine();
      if (line.equals("resume")) {
        RESUME.release();
      } else {
        threads.execute(() -> call(service, line));
      }
    }
    System.exit(0);
  }
}
