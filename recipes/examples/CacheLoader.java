import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentMap;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/** L40: rebuilds a missing cache entry under a lock. The map stands in for a shared cache. */
final class CacheLoader {
  private final InterProcessMutex lock;
  private final ConcurrentMap<String, Integer> cache;
  private final Callable<Integer> dbQuery;

  CacheLoader(InterProcessMutex lock, ConcurrentMap<String, Integer> cache, Callable<Integer> dbQuery) {
    this.lock = lock;
    this.cache = cache;
    this.dbQuery = dbQuery;
  }

  /** Bug: another client may have rebuilt the entry while this one waited. */
  void loadWithoutRecheck(String key) throws Exception {
    // region one-check
    if (cache.containsKey(key)) return;
    lock.acquire();
    try {
      cache.put(key, dbQuery.call());
    } finally { lock.release(); }
    // endregion
  }

  /** Fix: checks again while it holds the lock. */
  void load(String key) throws Exception {
    // region second-check
    if (cache.containsKey(key)) return;
    lock.acquire();
    try {
      if (cache.containsKey(key)) return;
      cache.put(key, dbQuery.call());
    } finally { lock.release(); }
    // endregion
  }
}
