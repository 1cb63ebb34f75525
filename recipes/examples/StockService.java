import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * Sells stock under a lock. All threads share one StockService.
 *
 * A plain decrement would need no lock, because the database runs
 * "SET value = value - ? WHERE id = ? AND value >= ?" atomically. This lock
 * is for a value that the application computes between a read and a write.
 */
public final class StockService {
  public enum Result { SOLD, SOLD_OUT, RESTOCKED }

  public record Order(String requestId, String sku, int quantity) {
    public Order {
      String id = "[\\w-]{1,64}"; // Fits the columns and a znode name.
      if (!requestId.matches(id) || !sku.matches(id) || quantity <= 0) {
        throw new IllegalArgumentException("Invalid order");
      }
    }
  }

  private static final String TOKEN_BASE = "/stock-token-base";

  private final CuratorFramework client;
  private final DataSource primary;

  /** Give the service its own pool, connected to the primary database. */
  public StockService(CuratorFramework client, DataSource primary) {
    this.client = client;
    this.primary = primary;
  }

  // region sell
  /**
   * Commits on its own connection, even if the caller later rolls back.
   * After an exception the sale may have committed: retry with the same ID.
   */
  public Result sell(Order order, Duration maxWait) throws Exception {
    // One mutex per call. A shared one wakes all its threads at each release.
    var mutex = new FencedMutex(order.sku());
    if (!mutex.acquire(maxWait.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new TimeoutException("The lock is busy");
    }
    try {
      long token = mutex.fencingToken();
      int stock = inTransaction(db -> claimAndRead(db, order.sku(), token));

      // Your work goes here, with no transaction open. It must only compute,
      // because it also runs for duplicates and after the lock is lost.
      boolean enough = stock >= order.quantity();
      int remaining = enough ? stock - order.quantity() : stock;
      Result result = enough ? Result.SOLD : Result.SOLD_OUT;

      return inTransaction(
          db -> save(db, order, result, stock, remaining, token));
    } finally {
      mutex.releaseOrLog();
    }
  }
  // endregion

  /** Adds the items once per request ID. It queues with the sales. */
  public Result restock(Order order, Duration maxWait) throws Exception {
    var mutex = new FencedMutex(order.sku());
    if (!mutex.acquire(maxWait.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new TimeoutException("The lock is busy");
    }
    try {
      long token = mutex.fencingToken();
      int stock = inTransaction(db -> claimAndRead(db, order.sku(), token));
      int total = Math.addExact(stock, order.quantity());
      return inTransaction(
          db -> save(db, order, Result.RESTOCKED, stock, total, token));
    } finally {
      mutex.releaseOrLog();
    }
  }

  // region fence
  /** Commit this before the work starts. It shuts out earlier holders. */
  private static int claimAndRead(Connection db, String sku, long token)
      throws SQLException {
    try (var claim = db.prepareStatement(
        "UPDATE stock SET token = ? WHERE id = ? AND token <= ?")) {
      claim.setLong(1, token);
      claim.setString(2, sku);
      claim.setLong(3, token);
      if (claim.executeUpdate() != 1) {
        throw new SQLException("Claim rejected: stale token or unknown SKU");
      }
    }
    try (var read = db.prepareStatement(
        "SELECT value FROM stock WHERE id = ?")) {
      read.setString(1, sku);
      ResultSet row = read.executeQuery();
      row.next();
      return row.getInt("value");
    }
  }

  /** If this throws, the caller must roll back its whole transaction. */
  private static void writeStock(Connection db, String sku, int oldValue,
      int newValue, long token) throws SQLException {
    try (var write = db.prepareStatement("UPDATE stock SET value = ?, token = ?"
        + " WHERE id = ? AND token <= ? AND value = ?")) {
      write.setInt(1, newValue);
      write.setLong(2, token);
      write.setString(3, sku);
      write.setLong(4, token);
      write.setInt(5, oldValue); // Detects an UPDATE that bypassed the lock.
      if (write.executeUpdate() != 1) {
        throw new SQLException("Write rejected: stale token or changed stock");
      }
    }
  }
  // endregion

  // region save
  /** Runs as one transaction. The primary key of sale is request_id. */
  private static Result save(Connection db, Order order, Result result,
      int oldValue, int newValue, long token) throws SQLException {
    try (var insert = db.prepareStatement("INSERT INTO sale"
        + " (request_id, sku, quantity, result) VALUES (?, ?, ?, ?)")) {
      insert.setString(1, order.requestId());
      insert.setString(2, order.sku());
      insert.setInt(3, order.quantity());
      insert.setString(4, result.name());
      insert.executeUpdate();
    } catch (SQLException e) {
      // A duplicate key is state 23505 in PostgreSQL and error 1062 in MySQL.
      if (!"23505".equals(e.getSQLState()) && e.getErrorCode() != 1062) {
        throw e;
      }
      db.rollback(); // PostgreSQL runs no query in a failed transaction.
      return storedResult(db, order, result == Result.RESTOCKED);
    }
    if (newValue != oldValue) { // A sold-out order leaves the row alone.
      writeStock(db, order.sku(), oldValue, newValue, token);
    }
    return result;
  }

  private static Result storedResult(Connection db, Order order,
      boolean isRestock) throws SQLException {
    try (var read = db.prepareStatement("SELECT result FROM sale"
        + " WHERE request_id = ? AND sku = ? AND quantity = ?"
        + " AND (result = 'RESTOCKED') = ?")) {
      read.setString(1, order.requestId());
      read.setString(2, order.sku());
      read.setInt(3, order.quantity());
      read.setBoolean(4, isRestock);
      ResultSet row = read.executeQuery();
      if (!row.next()) {
        throw new IllegalArgumentException("Another order has this request ID");
      }
      return Result.valueOf(row.getString("result"));
    }
  }
  // endregion

  private interface Transaction<T> {
    T run(Connection db) throws SQLException;
  }

  private <T> T inTransaction(Transaction<T> transaction) throws SQLException {
    try (Connection db = primary.getConnection()) {
      // Do not hold the lock forever if the database stops answering.
      db.setNetworkTimeout(Runnable::run, 60_000);
      db.setAutoCommit(false);
      try {
        T result = transaction.run(db);
        db.commit();
        return result;
      } catch (SQLException | RuntimeException e) {
        try {
          db.rollback();
        } catch (SQLException rollbackFailure) {
          e.addSuppressed(rollbackFailure);
        }
        throw e;
      }
    }
  }

  /**
   * A rebuilt ensemble starts its czxids over. So each ensemble adds a base to
   * them: the highest token in the database when the ensemble is first used.
   */
  private long tokenBase() throws Exception {
    try {
      return ByteBuffer.wrap(client.getData().forPath(TOKEN_BASE)).getLong();
    } catch (KeeperException.NoNodeException firstUse) {
      long highest = inTransaction(StockService::highestToken);
      byte[] data = ByteBuffer.allocate(Long.BYTES).putLong(highest).array();
      try {
        client.create().forPath(TOKEN_BASE, data);
        return highest;
      } catch (KeeperException.NodeExistsException anotherCallWasFirst) {
        return tokenBase();
      }
    }
  }

  private static long highestToken(Connection db) throws SQLException {
    try (var read = db.prepareStatement("SELECT MAX(token) FROM stock")) {
      ResultSet row = read.executeQuery();
      row.next();
      return row.getLong(1);
    }
  }

  private final class FencedMutex extends InterProcessMutex {
    FencedMutex(String sku) {
      super(client, "/stock-locks/" + sku);
    }

    /** Each call has its own lock node, and therefore its own token. */
    long fencingToken() throws Exception {
      long base = tokenBase();
      Stat node = client.checkExists().forPath(getLockPath());
      long session = client.getZookeeperClient().getZooKeeper().getSessionId();
      if (node == null || node.getEphemeralOwner() != session) {
        throw new IllegalStateException("The lock has already been lost");
      }
      return base + node.getCzxid();
    }

    /** A failed release must not hide the result of a committed sale. */
    void releaseOrLog() {
      try {
        release();
      } catch (Exception e) {
        // After a disconnect or an interrupt, Curator retries the delete.
        System.getLogger("StockService")
            .log(System.Logger.Level.WARNING, "Release failed", e);
      }
    }
  }

  /**
   * A process that pauses inside a transaction keeps its row lock, even after
   * its ZooKeeper session expires. The database ends it after idleSeconds.
   */
  static HikariDataSource openPool(String url, int idleSeconds) {
    var config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setUsername(System.getenv("LOCKSTEP_DB_USER"));
    config.setPassword(System.getenv("LOCKSTEP_DB_PASSWORD"));
    config.setConnectionInitSql(url.startsWith("jdbc:postgresql:")
        ? "SET idle_in_transaction_session_timeout = " + 1000 * idleSeconds
        : "SET SESSION wait_timeout = " + idleSeconds);
    // wait_timeout also closes unused connections, so replace them earlier.
    config.setMaxLifetime(30_000);
    return new HikariDataSource(config);
  }

  static CuratorFramework startClient(String servers, int sessionMs) {
    CuratorFramework client = CuratorFrameworkFactory.builder()
        .connectString(servers)
        .sessionTimeoutMs(sessionMs)
        .retryPolicy(new ExponentialBackoffRetry(200, 5))
        .build();
    client.start();
    return client;
  }

  public static void main(String[] args) throws Exception {
    boolean isRestock = args.length == 6 && args[5].equals("restock");
    if (args.length != 5 && !isRestock) {
      System.err.println(
          "Arguments: SERVERS JDBC_URL REQUEST_ID SKU QUANTITY [restock]");
      System.exit(2);
    }
    var order = new Order(args[2], args[3], Integer.parseInt(args[4]));
    // A server creates these once, and closes them only at shutdown.
    try (CuratorFramework client = startClient(args[0], 30_000);
        HikariDataSource pool = openPool(args[1], 40)) {
      if (!client.blockUntilConnected(30, TimeUnit.SECONDS)) {
        throw new TimeoutException("Cannot connect to " + args[0]);
      }
      var service = new StockService(client, pool);
      Duration maxWait = Duration.ofSeconds(10);
      System.out.println(isRestock
          ? service.restock(order, maxWait)
          : service.sell(order, maxWait));
    }
  }
}
