import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.LockInternals;
import org.apache.curator.framework.state.ConnectionState;

/** L26, L40 and L46 to L48: InterProcessMutex. */
class CuratorCases {
  interface Job {
    void run(HoldCount client, Runnable work) throws Exception;
  }

  interface Load {
    void run(CacheLoader loader, String key, Callable<Integer> query) throws Exception;
  }

  static void start() {
    Runnable fails = () -> {
      throw new IllegalStateException();
    };
    Listings.run("L26-no-listener", s -> reenter(s, HoldCount::runWithoutListener, true));
    Listings.run("L26-listener", s -> reenter(s, HoldCount::runWithListener, true));
    Listings.run("L26-listener-no-fault", s -> reenter(s, HoldCount::runWithListener, false));
    Listings.run("L40-one-check", s -> stampede(s, CacheLoader::loadWithoutRecheck, 7));
    Listings.run("L40-second-check", s -> stampede(s, CacheLoader::load, 7));
    Listings.run("L40-missing-row", s -> stampede(s, CacheLoader::load, null));
    Listings.run("L40-key-locked", CuratorCases::loadWhileLocked);
    Listings.run("L46-result-ignored", s -> whileLocked(s, shop -> shop.sellUnchecked(20)));
    Listings.run("L46-result-checked", s -> whileLocked(s, shop -> shop.trySell(20)));
    Listings.run("L46-lock-free", s -> order(s, "B", shop -> shop.trySell(20)));
    Listings.run("L47-no-finally", s -> order(s, "A", shop -> shop.sellWithoutFinally(30, fails)));
    Listings.run("L47-finally", s -> order(s, "A", shop -> shop.sell(30, fails)));
    Listings.run("L48-new-object", s -> order(s, "A", shop -> shop.orderWithTwoLocks(shop.new Stock(), 30)));
    Listings.run("L48-shared-object", s -> order(s, "A", shop -> shop.order(shop.new Stock(), 30)));
  }

  /** With the fault, B loses its session between its two acquires, and C gets the lock. */
  private static String reenter(Scene s, Job job, boolean fault) throws Exception {
    var client = s.curator("B");
    var zk = (Session) client.getZookeeperClient().getZooKeeper();
    var acquired = new Once();
    if (fault) {
      acquired.action = () -> {
        // Every listener has received LOST before any receives RECONNECTED.
        var reconnected = new CountDownLatch(1);
        client.getConnectionStateListenable().addListener((source, state) -> {
          if (state == ConnectionState.RECONNECTED) reconnected.countDown();
        });
        zk.cutAndEnd();
        new InterProcessMutex(s.curator("C"), s.dir).acquire();
        zk.heal();
        reconnected.await();
      };
    }
    var mutex = new InterProcessMutex(client, s.dir) {
      @Override
      public void acquire() throws Exception {
        super.acquire();
        acquired.fire();
      }
    };
    var worked = new AtomicBoolean();
    job.run(new HoldCount(client, mutex), () -> worked.set(true));
    return "worked " + worked + " " + s.queue();
  }

  /** The first query does not finish until all three clients have missed the cache and queued. */
  private static String stampede(Scene s, Load load, Integer row) throws Exception {
    var cache = new ConcurrentHashMap<String, Optional<Integer>>();
    var queries = new AtomicInteger();
    var tasks = new ArrayList<Task>();
    String key = s.dir.substring(1);
    for (String name : List.of("A", "B", "C")) {
      var loader = new CacheLoader(s.curator(name), "/", 120, cache);
      tasks.add(new Task(() -> load.run(loader, key, () -> {
        if (queries.incrementAndGet() == 1) Task.waitUntil(() -> s.observer.getChildren(s.dir, false).size() == 3);
        return row;
      })));
    }
    var outcomes = new ArrayList<String>();
    for (Task task : tasks) outcomes.add(task.join());
    return outcomes + " " + s.queue() + ", queries " + queries + ", cached " + cache.get(key);
  }

  /** A holds one key's lock for longer than B waits. */
  private static String loadWhileLocked(Scene s) throws Exception {
    new InterProcessMutex(s.curator("A"), s.dir + "/locked").acquire();
    var cache = new ConcurrentHashMap<String, Optional<Integer>>();
    var loader = new CacheLoader(s.curator("B"), s.dir + "/", 0, cache);
    for (String key : List.of("locked", "free")) loader.load(key, () -> 7);
    return "cached " + cache.keySet();
  }

  private static String whileLocked(Scene s, Scene.Method<OrderService> method) throws Exception {
    new InterProcessMutex(s.curator("A"), s.dir).acquire();
    return order(s, "B", method);
  }

  private static String order(Scene s, String name, Scene.Method<OrderService> method) throws Exception {
    var db = new StockDatabase(false);
    var shop = new OrderService(s.curator(name), s.dir, db);
    var task = new Task(() -> method.run(shop));
    return task.outcome(() -> task.waitsIn(LockInternals.class)) + " " + s.queue() + ", stock " + db.read();
  }
}
