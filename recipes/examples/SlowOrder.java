import org.apache.zookeeper.ZooKeeper;

/** L32: the calls in which a thread dump can find a lock holder. */
abstract class SlowOrder extends QueueClient {
  SlowOrder(ZooKeeper zk, String dir) {
    super(zk, dir);
  }

  abstract void loadItems();

  abstract void priceItems();

  /** Returns the stock that is left after this order. */
  abstract int allocateItems();

  /** Blocks while the connection pool is exhausted. */
  abstract StockDatabase borrowConnection();

  void sell() throws Exception {
    acquire();
    try {
      // region critical-section
      loadItems();
      priceItems();
      int left = allocateItems();
      var db = borrowConnection();
      db.writeAsync(left).join();
      // endregion
    } finally {
      zk.delete(node, -1);
    }
  }
}
