import static java.util.concurrent.TimeUnit.SECONDS;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronizationAdapter;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Five ways to misuse a correct lock, with Curator, Spring transactions and
 * an in-memory H2 database. The program runs each bug and each fix, and prints
 * the result. Threads stand for the instances of a service.
 */
public final class CallSites implements Shop {
  private final CuratorFramework client;
  private final String path;
  private final JdbcTemplate db;
  private final TransactionTemplate transactions;
  private volatile Runnable afterRead = () -> { };

  private CallSites(CuratorFramework client, String path, String name) {
    this.client = client;
    this.path = path + "/" + name;
    DataSource source = new DriverManagerDataSource(
        "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000");
    db = new JdbcTemplate(source);
    transactions =
        new TransactionTemplate(new DataSourceTransactionManager(source));
    db.execute("CREATE TABLE item AS SELECT 100 AS stock");
    db.execute("CREATE TABLE account AS SELECT 0 AS interest");
    db.execute(
        "CREATE TABLE run (job VARCHAR, due VARCHAR, PRIMARY KEY (job, due))");
  }

  /** Each call has its own. A shared one wakes all its threads at each release. */
  private InterProcessMutex newMutex() {
    return new InterProcessMutex(client, path);
  }

  // region transaction
  /** Bug: Spring commits after this method returns, and so after release(). */
  @Transactional
  public void sellAndCommitLate(int count) throws Exception {
    var mutex = newMutex();
    mutex.acquire();
    try {
      deduct(count);
    } finally { mutex.release(); }
  }

  /** Fix: the transaction begins and commits while the lock is held. */
  public void sell(int count) throws Exception {
    var mutex = newMutex();
    // The template would join a caller's transaction, which commits too late.
    // region commit-first
    if (isActualTransactionActive())
      throw new IllegalStateException();
    mutex.acquire();
    try {
      transactions.execute(tx -> deduct(count));
    } finally { mutex.release(); }
    // endregion
  }
  // endregion

  // region unchecked
  void sellUnchecked(int count) throws Exception {
    var mutex = newMutex();
    mutex.acquire(1, TimeUnit.SECONDS); // Bug: a timeout returns false.
    try {
      deduct(count);
    } finally {
      mutex.release();
    }
  }
  // endregion

  // region leak
  void sellWithoutFinally(int count) throws Exception {
    var mutex = newMutex();
    mutex.acquire();
    deduct(count); // Bug: if this throws, the lock is never released.
    mutex.release();
  }
  // endregion

  // region nested
  boolean order(int count) throws Exception {
    // Bug: trySell() uses another object, which queues behind this one.
    InterProcessMutex outer = new InterProcessMutex(client, path);
    outer.acquire();
    try {
      return trySell(count);
    } finally {
      outer.release();
    }
  }
  // endregion

  /** Fix: passes its object on, so that the inner acquire only counts. */
  boolean orderWithSharedMutex(int count) throws Exception {
    var mutex = newMutex();
    mutex.acquire();
    try {
      return reserve(mutex, count);
    } finally {
      mutex.release();
    }
  }

  private boolean reserve(InterProcessMutex mutex, int count) throws Exception {
    if (!mutex.acquire(1, TimeUnit.SECONDS)) {
      return false;
    }
    try {
      transactions.execute(status -> deduct(count));
      return true;
    } finally {
      mutex.release();
    }
  }

  // region checked
  boolean trySell(int count) throws Exception {
    var mutex = new InterProcessMutex(client, path); // one per call
    if (!mutex.acquire(1, TimeUnit.SECONDS)) {
      return false;
    }
    try {
      transactions.execute(status -> deduct(count));
      return true;
    } finally {
      mutex.release();
    }
  }
  // endregion

  // region schedule
  /** Bug: an instance whose timer fires late finds the lock free again. */
  void payInterest() throws Exception {
    runUnlessLocked(() -> pay(100));
  }

  /** Fix: record the job and its date, the primary key, with the payment. */
  void payInterestOnce(String date) throws Exception {
    runUnlessLocked(() -> transactions.execute(status -> {
      if (hasRun("interest", date)) {
        return 0;
      }
      db.update("INSERT INTO run VALUES (?, ?)", "interest", date);
      return pay(100);
    }));
  }
  // endregion

  // Lesson L49 quotes these versions, which have shorter lines.

  /** Bug: nothing records that the job has run. */
  void dailyJob() throws Exception {
    var mutex = newMutex();
    // region no-record
    if (!mutex.acquire(0, SECONDS)) return;
    try {
      pay(100);
    } finally {
      mutex.release();
    }
    // endregion
  }

  /**
   * Fix: the record outlasts the lock, and its key stops a second payment.
   * An instance may skip the job while another crashes in it, so call this
   * again with the same scheduled date until the record exists.
   */
  void dailyJobOnce(String job, String date) throws Exception {
    var mutex = newMutex();
    // region with-record
    if (!mutex.acquire(0, SECONDS)) return;
    try {
      if (hasRun(job, date)) return;
      transactions.execute(tx -> {
        db.update("INSERT INTO run VALUES (?, ?)",
          job, date);  // the primary key
        return pay(100);
      });
    } finally {
      mutex.release();
    }
    // endregion
  }

  private void runUnlessLocked(Runnable job) throws Exception {
    var mutex = newMutex();
    if (!mutex.acquire(0, TimeUnit.SECONDS)) {
      return;
    }
    try {
      job.run();
    } finally {
      mutex.release();
    }
  }

  private boolean hasRun(String job, String date) {
    boolean found = !db
        .queryForList("SELECT 1 FROM run WHERE job = ? AND due = ?", job, date)
        .isEmpty();
    afterRead.run();
    return found;
  }

  private int pay(int amount) {
    return db.update("UPDATE account SET interest = interest + ?", amount);
  }

  private int stock() {
    return db.queryForObject("SELECT stock FROM item", Integer.class);
  }

  private int deduct(int count) {
    int stock = stock();
    afterRead.run();
    if (stock < count) {
      throw new IllegalStateException("Out of stock");
    }
    return db.update("UPDATE item SET stock = ?", stock - count);
  }

  // The rest of the file arranges the timing that exposes each bug.

  private interface Action {
    void run() throws Exception;
  }

  private interface Sale {
    void sell(Shop shop, int count) throws Exception;
  }

  /** Runs on a new thread. The result is "ok" or the exception's name. */
  private static FutureTask<String> start(Action action) {
    FutureTask<String> task = new FutureTask<>(() -> {
      try {
        action.run();
        return "ok";
      } catch (IllegalMonitorStateException | IllegalStateException
          | DuplicateKeyException e) {
        return e.getClass().getSimpleName();
      }
    });
    new Thread(task).start();
    return task;
  }

  private static void waitUntil(Callable<Boolean> condition) {
    try {
      while (!condition.call()) {
        Thread.sleep(10);
      }
    } catch (Exception e) {
      throw new RuntimeException(e);
    }
  }

  /** A caller that has a transaction of its own. */
  @Transactional
  public void callInTransaction(Callable<?> work) throws Exception {
    work.call();
  }

  private Shop proxy() {
    ProxyFactory proxy = new ProxyFactory(this);
    proxy.addAdvice(new TransactionInterceptor(
        transactions.getTransactionManager(),
        new AnnotationTransactionAttributeSource()));
    return (Shop) proxy.getProxy(Shop.class.getClassLoader());
  }

  /** A's commit stalls until B has read the stock or queued behind A. */
  private String withSlowCommit(Sale sale) throws Exception {
    Shop shop = proxy();
    FutureTask<Void> hasRead = new FutureTask<>(() -> null);
    FutureTask<Void> second = new FutureTask<>(() -> {
      sale.sell(shop, 20);
      return null;
    });
    afterRead = () -> TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronizationAdapter() {
          @Override
          public void beforeCommit(boolean readOnly) {
            afterRead = hasRead;
            new Thread(second).start();
            waitUntil(() -> hasRead.isDone() || second.isDone()
                || newMutex().getParticipantNodes().size() > 1);
          }
        });
    sale.sell(shop, 30);
    second.get();
    return "stock " + stock();
  }

  /** A calls sell() while its own transaction is open. */
  private String sellInCallersTransaction() throws Exception {
    FutureTask<String> sale = start(() -> proxy().callInTransaction(() -> {
      sell(30);
      return null;
    }));
    return sale.get() + ", stock " + stock();
  }

  /** B tries to sell while A holds the lock. */
  private String whileLocked(Action sale) throws Exception {
    var mutex = newMutex();
    mutex.acquire();
    try {
      return start(sale).get() + ", stock " + stock();
    } finally {
      mutex.release();
    }
  }

  /** A's sale fails, and then B tries to sell. */
  private String afterFailure(Action sale) throws Exception {
    return start(sale).get() + ", next sale " + trySell(20);
  }

  /** Two instances run the job, one after the other. */
  private String twice(Action job) throws Exception {
    start(job).get();
    start(job).get();
    return paid();
  }

  /** A loses its node after it has checked the record, and B runs the job. */
  private String overtakenAfterCheck(Action job) throws Exception {
    afterRead = () -> {
      afterRead = () -> { };
      try {
        client.delete()
            .forPath(newMutex().getParticipantNodes().iterator().next());
        start(job).get();
      } catch (Exception e) {
        throw new RuntimeException(e);
      }
    };
    return start(job).get() + ", " + paid();
  }

  private String paid() {
    return "paid "
        + db.queryForObject("SELECT interest FROM account", Integer.class);
  }

  private interface Demo {
    String run(CallSites sites) throws Exception;
  }

  private static void show(
      CuratorFramework client, String path, String name, Demo demo)
      throws Exception {
    System.out.println(name + ": " + demo.run(new CallSites(client, path, name)));
  }

  public static void main(String[] args) throws Exception {
    Map<String, String> env = System.getenv();
    String servers = env.getOrDefault("LOCKSTEP_CONNECT", "127.0.0.1:2181");
    String path = env.getOrDefault("LOCKSTEP_PATH", "/call-sites");
    try (CuratorFramework zk = CuratorFrameworkFactory.newClient(
        servers, new ExponentialBackoffRetry(200, 5))) {
      zk.start();
      if (!zk.blockUntilConnected(30, TimeUnit.SECONDS)) {
        throw new IllegalStateException("Cannot connect to " + servers);
      }
      show(zk, path, "transaction-bug",
          s -> s.withSlowCommit(Shop::sellAndCommitLate));
      show(zk, path, "transaction-fix", s -> s.withSlowCommit(Shop::sell));
      show(zk, path, "unchecked-bug",
          s -> s.whileLocked(() -> s.sellUnchecked(20)));
      show(zk, path, "unchecked-fix", s -> s.whileLocked(() -> s.trySell(20)));
      show(zk, path, "leak-bug",
          s -> s.afterFailure(() -> s.sellWithoutFinally(500)));
      show(zk, path, "leak-fix", s -> s.afterFailure(() -> s.trySell(500)));
      show(zk, path, "nested-bug", s -> "sold " + s.order(30));
      show(zk, path, "nested-fix", s -> "sold " + s.orderWithSharedMutex(30));
      show(zk, path, "schedule-bug", s -> s.twice(s::payInterest));
      show(zk, path, "schedule-fix",
          s -> s.twice(() -> s.payInterestOnce("2025-01-31")));
      if (args.length > 0 && args[0].equals("lessons")) {
        show(zk, path, "no-record", s -> s.twice(s::dailyJob));
        show(zk, path, "with-record",
            s -> s.twice(() -> s.dailyJobOnce("interest", "2025-01-31")));
        show(zk, path, "joined-bug", s -> s.withSlowCommit(
            (shop, count) -> shop.callInTransaction(() -> s.trySell(count))));
        show(zk, path, "joined-fix", CallSites::sellInCallersTransaction);
        show(zk, path, "overtaken",
            s -> s.overtakenAfterCheck(
                () -> s.dailyJobOnce("interest", "2025-01-31")));
      }
    }
  }
}

/** The methods that are called through Spring's transaction proxy. */
interface Shop {
  void sellAndCommitLate(int count) throws Exception;

  void sell(int count) throws Exception;

  void callInTransaction(Callable<?> work) throws Exception;
}
