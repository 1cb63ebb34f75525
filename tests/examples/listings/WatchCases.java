import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.apache.zookeeper.ZooKeeper;

/** L07 and L09 to L12: races around a watch. */
class WatchCases {
  /** Where the client is when its predecessor is deleted. */
  enum At { BEFORE_WATCH, BEFORE_WAIT, WAITING }

  static void start() {
    Listings.run("L07-read-then-watch", s -> slowBoard(s, ConfigWatch::readThenWatch));
    Listings.run("L07-watch-with-read", s -> slowBoard(s, ConfigWatch::watchWithRead));
    Listings.run("L07-poll", s -> slowBoard(s, ConfigWatch::poll));
    race("L09-ignore", MissingPredecessor::new, MissingPredecessor::ignoreNoNode, At.BEFORE_WATCH, At.WAITING);
    race("L09-take-for-lock", MissingPredecessor::new, MissingPredecessor::enterOnNoNode, At.BEFORE_WATCH, At.WAITING);
    race("L09-list-again", MissingPredecessor::new, MissingPredecessor::listAgainOnNoNode, At.BEFORE_WATCH, At.WAITING);
    race("L10-no-recheck", Recheck::new, Recheck::enterOnWakeUp, At.WAITING, At.WAITING);
    race("L10-recheck", Recheck::new, Recheck::recheckOnWakeUp, At.WAITING, At.WAITING);
    race("L11-wait-in-time", LostWakeUp::new, LostWakeUp::awaitNotify, At.WAITING);
    race("L11-wait", LostWakeUp::new, LostWakeUp::awaitNotify, At.BEFORE_WAIT);
    race("L11-timed-wait", LostWakeUp::new, LostWakeUp::awaitNotifyOrTimeout, At.BEFORE_WAIT);
    race("L11-latch", LostWakeUp::new, LostWakeUp::awaitLatch, At.BEFORE_WAIT);
    race("L12-original", ThreeFixes::new, ThreeFixes::original, At.WAITING, At.BEFORE_WATCH);
    race("L12-recheck", ThreeFixes::new, ThreeFixes::withRecheck, At.WAITING, At.BEFORE_WATCH);
    race("L12-check-result", ThreeFixes::new, ThreeFixes::withNoNodeCheck, At.WAITING, At.BEFORE_WATCH);
    race("L12-one-line-later", ThreeFixes::new, ThreeFixes::withNoNodeCheck, At.WAITING, At.BEFORE_WAIT);
    race("L12-latch", ThreeFixes::new, ThreeFixes::withLatch, At.WAITING, At.BEFORE_WAIT);
  }

  /** The client queues behind one node for each moment. Those nodes are deleted, last first, until it returns. */
  private static <T extends QueueClient> void race(
      String name, BiFunction<ZooKeeper, String, T> factory, Scene.Method<T> method, At... moments) {
    Listings.run(name, s -> {
      int count = moments.length;
      var ahead = new QueueClient[count];
      for (int i = 0; i < count; i++) ahead[count - 1 - i] = s.enqueue(Character.toString('A' + i));
      Session zk = s.connect(Character.toString('A' + count));
      T client = factory.apply(zk, s.dir);
      client.node = client.create("lock-");
      stall(zk, moments[0], ahead[0]);
      var task = new Task(() -> method.run(client));
      for (int i = 0; i < count && settle(task, client, zk).equals("waits"); i++) {
        if (i + 1 < count) stall(zk, moments[i + 1], ahead[i + 1]);
        if (moments[i] == At.WAITING) ahead[i].deleteOwnNode();
      }
      return settle(task, client, zk) + " " + s.queue();
    });
  }

  private static void stall(Session zk, At moment, QueueClient predecessor) {
    if (moment == At.WAITING) return;
    (moment == At.BEFORE_WATCH ? zk.beforeWatch : zk.afterWatch).action = () -> {
      predecessor.deleteOwnNode();
      zk.deliverEvents();
    };
  }

  private static String settle(Task task, QueueClient client, Session zk) throws Exception {
    zk.deliverEvents();
    // A thread whose latch has just opened still looks as if it were waiting.
    return task.outcome(() -> (client.latch == null || client.latch.getCount() > 0)
        && task.waitsIn(client.getClass()));
  }

  /** The setting changes again while the client reports its first value. */
  private static String slowBoard(Scene s, Scene.Method<ConfigWatch> method) throws Exception {
    Session zk = s.connect("C");
    s.observer.setData(s.dir, "110".getBytes(), -1);
    var reporting = new Once();
    reporting.action = () -> {
      s.observer.setData(s.dir, "120".getBytes(), -1);
      zk.deliverEvents();
    };
    var seen = new CopyOnWriteArrayList<String>();
    var client = new ConfigWatch(zk, s.dir, data -> {
      seen.addIfAbsent(new String(data));
      reporting.fire();
    });
    var task = new Task(() -> method.run(client));
    return task.outcome(() -> seen.size() > 1 || task.waitsIn(ConfigWatch.class)) + " after " + seen;
  }
}
