import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** L20 to L24: token checks, token sources and retries. */
class FencingCases {
  interface Sale {
    boolean run(EqualTokens client, int stock, int sold, long token) throws Exception;
  }

  interface Save {
    void run(TokenSource client, int left, Runnable work) throws Exception;
  }

  interface Job {
    void run(ClaimFirst client, Runnable work) throws Exception;
  }

  interface Retry {
    void run(RetriedWrite client, long token);
  }

  static void start() {
    Listings.run("L20-less", s -> twoSales(s, EqualTokens::sellOnce));
    Listings.run("L20-less-or-equal", s -> twoSales(s, EqualTokens::sell));
    Listings.run("L21-timestamp", s -> fastClock(s, TokenSource::saveWithTimestamp));
    Listings.run("L21-czxid", s -> fastClock(s, TokenSource::save));
    Listings.run("L22-no-claim", s -> lateWrite(s, ClaimFirst::sellWithoutClaim));
    Listings.run("L22-claim", s -> lateWrite(s, ClaimFirst::sell));
    Listings.run("L24-no-request-id", s -> lostReply(s, RetriedWrite::sellWithoutRequestId));
    Listings.run("L24-request-id", s -> lostReply(s, (client, token) -> client.sell(17, token)));
  }

  private static long token(QueueClient client) throws Exception {
    return client.stat(client.node).getCzxid();
  }

  /** A sells twice. Then B takes over and sells, and A's token is used once more. */
  private static String twoSales(Scene s, Sale sale) throws Exception {
    try (var db = new Sqlite()) {
      db.run("CREATE TABLE stock (id, value, token); INSERT INTO stock VALUES (1, 100, 0);");
      var client = new EqualTokens(db);
      var a = s.enqueue("A");
      long token = token(a);
      String own = sale.run(client, 100, 10, token) + " " + sale.run(client, 90, 5, token);
      String stock = db.run("SELECT value FROM stock;");
      a.deleteOwnNode();
      sale.run(client, Integer.parseInt(stock), 5, token(s.enqueue("B")));
      return "accepted " + own + ", stock " + stock + ", stale accepted " + sale.run(client, 85, 5, token);
    }
  }

  /** A's clock is an hour fast. Before its write arrives, its session ends, and B acquires the lock and writes. */
  private static String fastClock(Scene s, Save save) throws Exception {
    var db = new StockDatabase(true);
    Session zk = s.connect("A");
    var a = new TokenSource(zk, s.dir, db, Clock.offset(Clock.systemUTC(), Duration.ofHours(1)));
    var delay = new Once();
    delay.action = () -> {
      zk.cutAndEnd();
      save.run(new TokenSource(s.connect("B"), s.dir, db, Clock.systemUTC()), 40, () -> {});
    };
    return "A " + new Task(() -> save.run(a, 70, delay::fire)).join() + " " + s.queue() + ", stock " + db.read();
  }

  /** A's sale of 30 arrives between B's read and B's write. */
  private static String lateWrite(Scene s, Job job) throws Exception {
    var db = new StockDatabase(true);
    var a = s.enqueue("A");
    long token = token(a);
    ((Session) a.zk).cutAndEnd();
    var outcome = new StringBuilder();
    var work = new Once();
    work.action = () -> outcome.append(new Task(() -> db.write(70, token)).join());
    job.run(new ClaimFirst(s.connect("B"), s.dir, db), work::fire);
    return "A " + outcome + " " + s.queue() + ", stock " + db.read();
  }

  /** The database applies A's first request, but the reply is lost. */
  private static String lostReply(Scene s, Retry retry) throws Exception {
    var db = new StockDatabase(true) {
      int requests;

      @Override
      void reply() throws TimeoutException {
        if (++requests == 1) throw new TimeoutException();
      }
    };
    retry.run(new RetriedWrite(db), token(s.enqueue("A")));
    return "requests " + db.requests + " " + s.queue() + ", stock " + db.read();
  }
}
