import static java.util.Optional.ofNullable;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/**
 * L40: rebuilds a missing cache entry under its key's lock. The map stands in
 * for a shared cache, whose entries expire.
 */
final class CacheLoader {
  private final CuratorFramework zk;
  private final String dir;  // ends with "/"; a key must be a valid znode name
  private final long maxWait;
  private final ConcurrentMap<String, Optional<Integer>> cache;
  private final SharedLockLoader shared;  // null unless one lock guards every key

  CacheLoader(CuratorFramework zk, String dir, long maxWait, ConcurrentMap<String, Optional<Integer>> cache) {
    this.zk = zk;
    this.dir = dir;
    this.maxWait = maxWait;
    this.cache = cache;
    shared = null;
  }

  /** Bug: another client may have rebuilt the entry while this one waited. */
  void loadWithoutRecheck(String key, Callable<Integer> dbQuery) throws Exception {
    // region one-check
    if (cache.containsKey(key)) return;
    var lock = new InterProcessMutex(zk, dir+key);
    if (!lock.acquire(maxWait, SECONDS)) return;
    try {
      cache.put(key, ofNullable(dbQuery.call()));
    } finally { lock.release(); }
    // Caller: cache.getOrDefault(key, fallback)
    // endregion
  }

  /** Fix: checks again while it holds the lock. The query returns null for a missing row. */
  void load(String key, Callable<Integer> dbQuery) throws Exception {
    // region second-check
    if (cache.containsKey(key)) return;
    var lock = new InterProcessMutex(zk, dir+key);
    if (!lock.acquire(maxWait, SECONDS)) return;
    try {
      if (cache.containsKey(key)) return;
      cache.put(key, ofNullable(dbQuery.call()));
    } finally { lock.release(); }
    // Caller: cache.getOrDefault(key, fallback)
    // endregion
  }

  // The rest keeps programs working that use the earlier form of this class.

  /** One lock and one query for every key. Use it with the methods that take only a key. */
  CacheLoader(InterProcessMutex lock, ConcurrentMap<String, Integer> cache, Callable<Integer> dbQuery) {
    zk = null;
    dir = null;
    maxWait = 0;
    this.cache = null;
    shared = new SharedLockLoader(lock, cache, dbQuery);
  }

  void loadWithoutRecheck(String key) throws Exception {
    shared.load(key, false);
  }

  void load(String key) throws Exception {
    shared.load(key, true);
  }

  /** Waits for the caller's lock without a timeout, and cannot cache a missing row. */
  private static final class SharedLockLoader {
    private final InterProcessMutex lock;
    private final ConcurrentMap<String, Integer> cache;
    private final Callable<Integer> dbQuery;

    SharedLockLoader(InterProcessMutex lock, ConcurrentMap<String, Integer> cache, Callable<Integer> dbQuery) {
      this.lock = lock;
      this.cache = cache;
      this.dbQuery = dbQuery;
    }

    void load(String key, boolean recheck) throws Exception {
      if (cache.containsKey(key)) return;
      lock.acquire();
      try {
        if (recheck && cache.containsKey(key)) return;
        cache.put(key, dbQuery.call());
      } finally { lock.release(); }
    }
  }
}
