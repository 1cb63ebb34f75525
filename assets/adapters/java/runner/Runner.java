package lockstep;

import java.io.*;
import java.lang.reflect.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * Speaks the line protocol for a lock class. Arguments: the class, then the steps of the plan that is described in
 * app/grade/adapt/README.md. Curator and ZkClient are used by reflection, because they may not be installed.
 */
public final class Runner {
  private static final String CONNECT = System.getenv("LOCKSTEP_CONNECT");
  private static final int SESSION_MS = Integer.parseInt(System.getenv("LOCKSTEP_SESSION_MS"));
  private static final PrintStream OUTPUT = System.out;
  private static final String METHOD = System.getenv("LOCKSTEP_METHOD");
  private static final boolean REPEATS = System.getenv("LOCKSTEP_REPEAT") != null;
  private static final Commands COMMANDS = new Commands();

  private final List<String[]> steps = new ArrayList<>();
  private final Map<String, Object> helpers = new HashMap<>();
  private Semaphore signals = new Semaphore(0);
  private Class<?> type;
  private Object lock;
  private Object result;
  private ZooKeeper zooKeeper;
  private Object curator;
  private Object zkClient;
  private volatile boolean inside;

  public static void main(String[] args) throws Exception {
    if (!new ConnectStringParser("127.0.0.1:1").getServerAddresses().equals(List.of(RelaySocket.RELAY))) {
      throw new IllegalStateException("ZooKeeper's connections cannot be redirected, so the lock was not started");
    }
    Probe.begin();
    COMMANDS.start();
    Runner runner = new Runner();
    for (int i = 1; i < args.length; i++) {
      runner.steps.add(args[i].split(" "));
    }
    try {
      runner.serve(args[0]);
    } catch (Throwable caught) {
      Throwable thrown = unwrapped(caught);
      Probe.recordException(thrown);
      if (thrown instanceof UnsupportedOperationException) {
        say("note unsupported");
      }
      thrown.setStackTrace(Arrays.stream(thrown.getStackTrace())
          .filter(frame -> !frame.getClassName().matches("lockstep\\.Runner|.*\\.reflect\\..*"))
          .limit(20).toArray(StackTraceElement[]::new));
      thrown.printStackTrace();
      say("gave-up");
    }
    // Keeps the session, as a service would. Closing it would hide a leaked node.
    COMMANDS.await();
    Runtime.getRuntime().halt(0);
  }

  private static Throwable unwrapped(Throwable thrown) {
    boolean wraps = thrown instanceof InvocationTargetException || thrown instanceof ExceptionInInitializerError;
    return wraps && thrown.getCause() != null ? unwrapped(thrown.getCause()) : thrown;
  }

  private void serve(String className) throws Exception {
    boolean reusable = step("reusable") != null;
    if (reusable) {
      say("can lock-again");
    }
    if (step("try") != null) {
      say("can try-lock");
    }
    // Otherwise it is this class that waits, or a callback that reports the lock.
    boolean waitsInCall = step("poll") == null && step("signal") == null;
    if (waitsInCall && !REPEATS) {
      say("can interrupt");
    }
    if (waitsInCall && step("lock") != null && step("unlock") != null && !step("unlock")[1].equals("close")) {
      say("can nest");
    }
    if (otherMethod() != null) {
      say("can method");
    }
    setUp(className, steps.iterator());
    while ((step("unlock") == null ? runJob() : holdOnce()) && reusable && await("lock")) {
      signals.drainPermits();
    }
  }

  private boolean holdOnce() throws Exception {
    if (!acquire()) {
      if (otherMethod() == null && !isTimed()) {
        say("note declined");
      }
      say("gave-up");
      return false;
    }
    Thread.interrupted(); // A lock that has waited through an interrupt may have set the flag again.
    String token = token();
    inside = true;
    boolean canShare = step("reusable") != null || (isShared() && step("lock") != null);
    Thread second = System.getenv("LOCKSTEP_THREADS") != null && canShare ? startSecondThread() : null;
    say("acquired" + token);
    String command = COMMANDS.await("release", "nest");
    if (command.equals("nest")) {
      lockTwiceAndUnlockOnce();
      command = COMMANDS.await("release");
    }
    if (command.isEmpty()) {
      return false;
    }
    inside = false;
    call(step("unlock"));
    if (second != null) {
      second.join();
    }
    say("released");
    return true;
  }

  /** The lock may refuse, by blocking, returning false or throwing. */
  private void lockTwiceAndUnlockOnce() throws Exception {
    Object outer = result;
    boolean holdsTwice = false;
    try {
      result = call(step("lock"));
      holdsTwice = holds("checked");
    } catch (InvocationTargetException refusal) {
      unwrapped(refusal).printStackTrace();
    }
    if (holdsTwice) {
      call(step("unlock"));
    }
    result = outer;
    say(holdsTwice ? "note nested" : "note refused");
  }

  private boolean isShared() {
    return lock instanceof java.util.concurrent.locks.Lock || step("bean") != null;
  }

  /** Locks and unlocks the same object. The lock may refuse, by returning false or throwing. */
  private Thread startSecondThread() {
    Runner other = new Runner();
    other.steps.addAll(steps);
    other.helpers.putAll(helpers);
    other.signals = signals;
    other.type = type;
    other.lock = lock;
    other.zooKeeper = zooKeeper;
    other.curator = curator;
    other.zkClient = zkClient;
    say("note threads");
    if (isShared()) {
      say("note shared");
    }
    Thread thread = new Thread(() -> {
      try {
        if (!other.acquire()) {
          return;
        }
        if (inside) {
          say("note overlap");
        } else if (step("reusable") == null) {
          say("note second");
        } else {
          other.call(step("unlock"));
        }
      } catch (Exception e) {
        Probe.recordException(e);
      }
    }, "second");
    thread.start();
    return thread;
  }

  /** For a method that locks, runs a job and unlocks. The job lasts until the grader says "release". */
  private boolean runJob() throws Exception {
    call(step(isTimed() ? "try" : "lock"));
    boolean ran = signals.tryAcquire();
    say(ran ? "released" : "gave-up");
    return ran;
  }

  private boolean isTimed() {
    return step("try") != null && System.getenv("LOCKSTEP_TRY_MS") != null;
  }

  /** Makes `lock` an object of the class, with the steps up to the next "end". */
  private void setUp(String className, Iterator<String[]> rest) throws Exception {
    type = Class.forName(className);
    lock = null;
    while (rest.hasNext()) {
      String[] step = rest.next();
      if (step[0].equals("create")) {
        lock = call(step);
      } else if (step[0].equals("call")) {
        call(step);
      } else if (step[0].equals("set")) {
        Field field = field(type, step[1]);
        field.setAccessible(true);
        field.set(lock, argument(field.getType(), step[2]));
      } else if (step[0].equals("watch") && lock instanceof Watcher) {
        zooKeeper().register((Watcher) lock);
      } else if (step[0].equals("begin")) {
        Class<?> outerType = type;
        Object outer = lock;
        if (helpers.containsKey(step[1])) {
          skipHelper(rest);
          continue;
        }
        setUp(step[1], rest);
        helpers.put(step[1], lock);
        type = outerType;
        lock = outer;
      } else if (step[0].equals("end")) {
        return;
      }
    }
  }

  private static void skipHelper(Iterator<String[]> rest) {
    for (int depth = 1; depth > 0;) {
      String kind = rest.next()[0];
      depth += kind.equals("begin") ? 1 : kind.equals("end") ? -1 : 0;
    }
  }

  /** The step that LOCKSTEP_METHOD selects; null if there is none. */
  private String[] otherMethod() {
    return METHOD == null ? null : steps.stream().filter(step -> step[0].startsWith("other"))
        .skip(Long.parseLong(METHOD)).findFirst().orElse(null);
  }

  private boolean acquire() throws Exception {
    if (otherMethod() != null) {
      result = call(otherMethod());
      return !Boolean.FALSE.equals(result) && (result != null || otherMethod()[0].equals("other"));
    }
    if (isTimed()) {
      result = call(step("try"));
      return holds("try-checked");
    }
    result = step("lock") == null ? Boolean.TRUE : call(step("lock"));
    String[] again = step("poll") != null ? step("poll") : REPEATS ? step("lock") : null;
    while (again != null && !holds("checked")) {
      if (step("wait") != null) {
        call(step("wait"));
      } else {
        Waits.COUNT.incrementAndGet(); // This wait is not the lock's.
        Thread.sleep(again[0].equals("poll") ? 50 : 200);
      }
      result = call(again);
    }
    if (step("signal") != null && !Boolean.TRUE.equals(result)) {
      signals.acquire();
      return true;
    }
    return holds("checked");
  }

  private boolean holds(String check) {
    return !Boolean.FALSE.equals(result) && (result != null || step(check) == null);
  }

  private String token() throws Exception {
    Probe.paused = true; // A request for the token is not the one that decided the claim.
    Object token = result;
    try {
      token = step("token") == null ? token : call(step("token"));
    } catch (Exception e) {
      Probe.paused = false;
      call(step("unlock")); // As a caller's finally block would.
      throw e;
    }
    Probe.paused = false;
    boolean isToken = token instanceof Long || token instanceof Integer && step("token") != null;
    return isToken && ((Number) token).longValue() >= 0 ? " " + token : "";
  }

  /** The user's code may have left a line unfinished. */
  private static void say(String message) {
    OUTPUT.print("\nlockstep: " + message + "\n");
    OUTPUT.flush();
  }

  private static boolean await(String command) {
    return !COMMANDS.await(command).isEmpty();
  }

  private String[] step(String kind) {
    for (String[] step : steps) {
      if (step[0].equals(kind)) {
        return step;
      }
    }
    return null;
  }

  private static Field field(Class<?> owner, String name) {
    try {
      return owner.getDeclaredField(name);
    } catch (NoSuchFieldException e) {
      return field(owner.getSuperclass(), name);
    }
  }

  private Object call(String[] step) throws Exception {
    Executable target = find(type, step);
    target.setAccessible(true);
    Object[] arguments = new Object[step.length - 2];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = argument(target.getParameterTypes()[i], step[i + 2]);
    }
    return target instanceof Method ? ((Method) target).invoke(lock, arguments)
        : ((Constructor<?>) target).newInstance(arguments);
  }

  private static Executable find(Class<?> type, String[] step) throws NoSuchMethodException {
    List<Executable> all = new ArrayList<>(Arrays.asList(type.getDeclaredConstructors()));
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      all.addAll(Arrays.asList(owner.getDeclaredMethods()));
    }
    all.addAll(Arrays.asList(type.getMethods()));
    for (Executable one : all) {
      boolean matches = step[1].equals(one instanceof Method ? one.getName() : "<init>")
          && one.getParameterCount() == step.length - 2;
      for (int i = 2; matches && i < step.length; i++) {
        matches = step[i].startsWith(one.getParameterTypes()[i - 2].getSimpleName() + "=");
      }
      if (matches) {
        return one;
      }
    }
    throw new NoSuchMethodException(step[1]);
  }

  private Object argument(Class<?> wanted, String word) throws Exception {
    String value = word.substring(word.indexOf('=') + 1);
    if (value.equals("$result")) {
      return result;
    }
    if (value.startsWith("new:")) {
      return helpers.get(value.substring("new:".length()));
    }
    if (value.matches("listener|job.*") && wanted.isInterface()) {
      return callback(wanted, value);
    }
    for (String name : List.of("LOCKSTEP_CONNECT", "LOCKSTEP_PATH", "LOCKSTEP_CLIENT", "LOCKSTEP_SESSION_MS",
        "LOCKSTEP_TRY_MS")) {
      value = value.replace("$" + name, System.getenv().getOrDefault(name, ""));
    }
    switch (wanted.getSimpleName()) {
      case "String": return value;
      case "int": case "Integer": return Integer.valueOf(value);
      case "long": case "Long": return Long.valueOf(value);
      case "boolean": case "Boolean": return Boolean.valueOf(value);
      case "byte[]": return value.getBytes();
      case "TimeUnit": return TimeUnit.valueOf(value);
      case "Duration": return Duration.ofMillis(Long.parseLong(value));
      case "List": return ZooDefs.Ids.OPEN_ACL_UNSAFE;
      case "ZooKeeper": return zooKeeper();
      case "CuratorFramework": return curator(wanted, !value.equals("unstarted"));
      case "InterProcessLock": case "InterProcessMutex": return mutex();
      case "ZkClient": return zkClient(wanted);
      default: throw new IllegalArgumentException(word);
    }
  }

  /** A job holds the lock. A listener only notes the call by which the lock says that it is held. */
  private Object callback(Class<?> wanted, String kind) {
    Object identity = new Object();
    return Proxy.newProxyInstance(wanted.getClassLoader(), new Class<?>[] {wanted}, (self, method, arguments) -> {
      if (method.getDeclaringClass() == Object.class) {
        return method.getName().equals("equals") ? self == arguments[0] : method.invoke(identity);
      }
      boolean isJob = kind.equals("job") || kind.equals("job:" + method.getName());
      if (isJob) {
        say("acquired");
        await("release");
      }
      if (isJob || step("signal") != null && step("signal")[1].equals(method.getName())) {
        signals.release();
      }
      Class<?> type = method.getReturnType();
      return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    });
  }

  private Object mutex() throws Exception {
    Class<?> framework = Class.forName("org.apache.curator.framework.CuratorFramework");
    return Class.forName("org.apache.curator.framework.recipes.locks.InterProcessMutex")
        .getConstructor(framework, String.class).newInstance(curator(framework, true), System.getenv("LOCKSTEP_PATH"));
  }

  private Object zkClient(Class<?> wanted) throws Exception {
    if (zkClient == null) {
      zkClient = wanted.getConstructor(String.class, int.class, int.class).newInstance(CONNECT, SESSION_MS, 300_000);
    }
    return zkClient;
  }

  private ZooKeeper zooKeeper() throws Exception {
    if (zooKeeper == null) {
      CountDownLatch connected = new CountDownLatch(1);
      zooKeeper = new ZooKeeper(CONNECT, SESSION_MS, new Watcher() {
        @Override
        public void process(WatchedEvent event) {
          if (event.getState() == Event.KeeperState.SyncConnected) {
            connected.countDown();
          }
        }
      });
      connected.await();
    }
    return zooKeeper;
  }

  private Object curator(Class<?> framework, boolean started) throws Exception {
    if (curator == null) {
      Object retry = Class.forName("org.apache.curator.retry.ExponentialBackoffRetry")
          .getConstructor(int.class, int.class).newInstance(200, 5);
      curator = Class.forName("org.apache.curator.framework.CuratorFrameworkFactory")
          .getMethod("newClient", String.class, int.class, int.class, Class.forName("org.apache.curator.RetryPolicy"))
          .invoke(null, CONNECT, SESSION_MS, SESSION_MS, retry);
      if (started) {
        framework.getMethod("start").invoke(curator);
        framework.getMethod("blockUntilConnected").invoke(curator);
      }
    }
    return curator;
  }
}
