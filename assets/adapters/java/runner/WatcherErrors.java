package lockstep;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.SubstituteLogger;

/** ZooKeeper catches what a watcher throws and only logs it, so this takes the place of its logger. */
public final class WatcherErrors extends SubstituteLogger {
  private WatcherErrors(Logger original) {
    super(original.getName(), null, true);
    setDelegate(original);
  }

  /** Prepare's copy of ClientCnxn calls this instead of the method of LoggerFactory. */
  public static Logger getLogger(Class<?> owner) {
    return new WatcherErrors(LoggerFactory.getLogger(owner));
  }

  @Override
  public void error(String message, Throwable thrown) {
    if (message.startsWith("Error while calling watcher")) {
      Probe.recordWatcherException(thrown);
    } else {
      super.error(message, thrown);
    }
  }
}
