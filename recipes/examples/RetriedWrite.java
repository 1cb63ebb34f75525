import java.util.concurrent.TimeoutException;

/** L24: the holder retries a write whose reply was lost. */
final class RetriedWrite {
  private final StockDatabase db;

  RetriedWrite(StockDatabase db) {
    this.db = db;
  }

  /** Bug: the database cannot tell a retry from a new request. */
  void sellWithoutRequestId(long token) {
    // region no-request-id
    while (true) {
      try {
        db.deduct(30, token);
        return;
      } catch (TimeoutException e) { /* retry */ }
    }
    // endregion
  }

  /** Fix: the ID comes from the order, so it survives retries and restarts. */
  void sell(long orderId, long token) {
    // region request-id
    String requestId = "deduct-" + orderId;
    while (true) {
      try {
        db.deduct(30, token, requestId);
        return;
      } catch (TimeoutException e) { /* retry */ }
    }
    // endregion
  }
}
