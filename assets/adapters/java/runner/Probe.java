package lockstep;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.RelaySocket;

/** Records where the program makes its requests and where its threads are. See app/grade/adapt/README.md. */
public final class Probe extends Thread {
  private static final int DUMP_INTERVAL_MS = 500;
  private static final int FRAMES_MAX = 40;
  private static final int CAUSES_MAX = 10;
  private static final int LONG_WAIT_DUMPS = 4;
  private static final Set<String> NOTED = ConcurrentHashMap.newKeySet();
  private static OutputStream log;
  static volatile boolean paused;
  static volatile boolean hasRequest;

  private Probe() {
    super("lockstep-probe");
    setDaemon(true);
  }

  public static synchronized void begin() throws IOException {
    if (log == null) {
      log = new FileOutputStream(System.getProperty("lockstep.probes") + "/" + RelaySocket.RELAY.getPort());
      new Probe().start();
      if (Waits.ACTIVE) {
        note("short-waits");
      }
    }
  }

  static void note(String word) {
    if (NOTED.add(word)) {
      System.out.print("\nlockstep: note " + word + "\n");
      System.out.flush();
    }
  }

  static void recordWait(StackTraceElement[] stack) {
    write(line("wait", "", stack));
  }

  public static void recordRequest(boolean followsDisconnect) {
    StackTraceElement[] stack = new Throwable().getStackTrace();
    String method = null;
    for (StackTraceElement frame : stack) {
      if (frame.getClassName().equals("org.apache.zookeeper.ZooKeeper")) {
        method = frame.getMethodName();
      }
      if (frame.getClassName().startsWith("org.apache.curator.framework.recipes.locks.")) {
        note("recipe");
      }
    }
    if (method == null || paused) { // Heartbeats have no such frame.
      return;
    }
    hasRequest = true;
    write(line("request", method, stack));
    if (followsDisconnect && method.equals("getChildren")) {
      note("listed-after-disconnect");
    }
    // Curator reads the ensemble's configuration by itself.
    if (Thread.currentThread().getName().endsWith("-EventThread") && !method.equals("getConfig")) {
      note("callback-request");
    }
  }

  /** With its causes, the first cause last. */
  static void recordException(Throwable thrown) {
    for (int depth = 0; thrown != null && depth < CAUSES_MAX; depth++, thrown = thrown.getCause()) {
      write(line("exception", thrown.getClass().getSimpleName(), thrown.getStackTrace()));
    }
  }

  static void recordWatcherException(Throwable thrown) {
    write(line("watcher", thrown.getClass().getSimpleName(), thrown.getStackTrace()));
    thrown.printStackTrace();
    note("watcher-threw:" + thrown.getClass().getSimpleName());
  }

  @Override
  public void run() {
    String previous = "";
    long shortened = 0;
    int timedDumps = 0;
    while (true) {
      try {
        Thread.sleep(DUMP_INTERVAL_MS);
      } catch (InterruptedException e) {
        return;
      }
      StringBuilder dump = new StringBuilder();
      for (Map.Entry<Thread, StackTraceElement[]> entry : Thread.getAllStackTraces().entrySet()) {
        String name = entry.getKey().getName();
        if (Waits.ACTIVE && hasRequest && name.equals("main")) {
          boolean isTimed = entry.getKey().getState() == State.TIMED_WAITING && shortened == Waits.COUNT.get();
          shortened = Waits.COUNT.get();
          timedDumps = isTimed ? timedDumps + 1 : 0;
          if (timedDumps == LONG_WAIT_DUMPS) {
            recordWait(entry.getValue());
            note("long-wait");
          }
        }
        dump.insert(name.equals("main") ? 0 : dump.length(), line("thread", name, entry.getValue()));
      }
      if (!previous.contentEquals(dump)) {
        previous = dump.toString();
        write("dump\n" + previous);
      }
    }
  }

  private static String line(String kind, String detail, StackTraceElement[] stack) {
    StringBuilder line = new StringBuilder(kind).append('\t').append(detail.replace('\t', ' ').replace('\n', ' '));
    int count = 0;
    for (StackTraceElement frame : stack) {
      if (frame.getModuleName() == null && count++ < FRAMES_MAX) { // The JDK's classes are in named modules.
        line.append('\t').append(frame.getClassName()).append('\t').append(frame.getLineNumber());
        line.append('\t').append(frame.getMethodName());
      }
    }
    return line.append('\n').toString();
  }

  private static synchronized void write(String lines) {
    try {
      log.write(lines.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
