import java.util.concurrent.CompletableFuture;

/** An in-memory stand-in for the database in the lessons' listings. */
class StockDatabase {
  private final boolean checksTokens;
  private int stock = 100;
  private long maxToken;

  StockDatabase(boolean checksTokens) {
    this.checksTokens = checksTokens;
  }

  synchronized int read() {
    return stock;
  }

  synchronized long maxToken() {
    return maxToken;
  }

  synchronized void write(int left) {
    stock = left;
  }

  /** Checks and writes atomically, as fenced_update.sql does. */
  synchronized void write(int left, long token) {
    // region fencing
    if (checksTokens && token < maxToken) {
      throw new IllegalStateException("Stale");
    }
    maxToken = Math.max(maxToken, token);
    stock = left;
    // endregion
  }

  CompletableFuture<Void> writeAsync(int left) {
    return CompletableFuture.runAsync(() -> write(left));
  }
}
