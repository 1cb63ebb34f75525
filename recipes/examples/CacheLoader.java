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

  CacheLoader(CuratorFramework zk, String dir, long maxWait, ConcurrentMap<String, Optional<Integer>> cache) {
    this.zk = zk;
    this.dir = dir;
    this.maxWait = maxWait;
    this.cache = cache;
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
}
