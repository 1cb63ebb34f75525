/** L18: a holder is paused just before it writes. */
final class StaleWrite {
  private final StockDatabase db;

  StaleWrite(StockDatabase db) {
    this.db = db;
  }

  /** Safe only if the database checks the token. */
  void sell(int stock, long token) {
    // region no-check
    int left = stock - 10;
    db.write(left, token);
    // endregion
  }

  /** Bug: the pause can come between the check and the write. */
  void checkAndSell(int stock, long token) {
    // region client-checks
    int left = stock - 10;
    if (token < db.maxToken()) {
      return;  // lock lost
    }
    db.write(left, token);
    // endregion
  }
}
