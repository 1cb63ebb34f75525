import static java.util.concurrent.TimeUnit.MILLISECONDS;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/**
 * L46 to L48: three ways to misuse an InterProcessMutex. Each order has its own
 * lock object, because a shared one wakes all its threads at each release.
 */
final class OrderService {
  private final CuratorFramework zk;
  private final String dir;
  private final StockDatabase db;

  OrderService(CuratorFramework zk, String dir, StockDatabase db) {
    this.zk = zk;
    this.dir = dir;
    this.db = db;
  }

  /** Bug: a timeout returns false and throws nothing. */
  boolean sellUnchecked(int count) throws Exception {
    var lock = new InterProcessMutex(zk, dir);
    // region result-ignored
    lock.acquire(1500, MILLISECONDS);
    try {
      deduct(count);
    } finally {
      lock.release();
    }
    return true;
    // endregion
  }

  /** Fix: checks the result before the try block. */
  boolean trySell(int count) throws Exception {
    var lock = new InterProcessMutex(zk, dir);
    // region result-checked
    if (!lock.acquire(1500, MILLISECONDS))
      return false;
    try {
      deduct(count);
    } finally {
      lock.release();
    }
    return true;
    // endregion
  }

  /** Bug: an exception skips release(). */
  void sellWithoutFinally(int count, Runnable sendReceipt) throws Exception {
    var lock = new InterProcessMutex(zk, dir);
    // region no-finally
    lock.acquire();
    deduct(count);
    sendReceipt.run();  // may throw
    lock.release();
    // endregion
  }

  /** Fix: releases however the method ends. */
  void sell(int count, Runnable sendReceipt) throws Exception {
    var lock = new InterProcessMutex(zk, dir);
    // region finally
    lock.acquire();
    try {
      deduct(count);
      sendReceipt.run();  // may throw
    } finally {
      lock.release();
    }
    // endregion
  }

  /** Bug: the inner method cannot reach this method's lock object. */
  void orderWithTwoLocks(Stock stock, int count) throws Exception {
    var lock = new InterProcessMutex(zk, dir);
    // region outer
    lock.acquire();  // outer method
    try { stock.reserve(count); }
    finally { lock.release(); }
    // endregion
  }

  /** Fix: passes its lock object to the inner method. */
  void order(Stock stock, int count) throws Exception {
    var lock = new InterProcessMutex(zk, dir);
    // region pass-lock
    lock.acquire();  // outer method
    try { stock.reserve(lock, count); }
    finally { lock.release(); }
    // endregion
  }

  /** The inner methods. */
  final class Stock {
    /** Bug: a new object queues behind the outer method's node. */
    void reserve(int count) throws Exception {
      // region new-object
      var lock = new InterProcessMutex(zk, dir);
      lock.acquire();  // inner method
      try { deduct(count); }
      finally { lock.release(); }
      // endregion
    }

    /** Fix: the shared object only raises its hold count. */
    void reserve(InterProcessLock lock, int count) throws Exception {
      // region shared-object
      lock.acquire();  // inner method
      try { deduct(count); }
      finally { lock.release(); }
      // endregion
    }
  }

  private void deduct(int count) {
    db.write(db.read() - count);
  }
}
