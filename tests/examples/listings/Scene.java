import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;

/** One case's lock path and named clients. */
class Scene {
  /** A listing, such as Recheck::enterOnWakeUp. */
  interface Method<T> {
    void run(T client) throws Exception;
  }

  private static final int PORT = Integer.getInteger("port");
  final String dir;
  final Session observer = new Session(PORT, event -> {});
  private final Map<Long, String> names = new ConcurrentHashMap<>();

  Scene(String name) throws Exception {
    dir = observer.create("/" + name, "100".getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  /** Connects through a proxy if the test has set one up for this case and client. */
  Session connect(String name) throws Exception {
    var zk = new Session(Integer.getInteger("port" + dir + "/" + name, PORT), event -> {});
    zk.exists("/", false);
    names.put(zk.getSessionId(), name);
    return zk;
  }

  CuratorFramework curator(String name) throws Exception {
    var client = CuratorFrameworkFactory.builder().connectString(Session.HOST + ":" + PORT).ensembleTracker(false)
        .zookeeperFactory((address, timeout, watcher, readOnly) -> new Session(PORT, watcher))
        .retryPolicy(new RetryOneTime(100)).build();
    client.start();
    client.blockUntilConnected();
    names.put(client.getZookeeperClient().getZooKeeper().getSessionId(), name);
    return client;
  }

  QueueClient enqueue(String name) throws Exception {
    var client = new QueueClient(connect(name), dir);
    client.node = client.create("lock-");
    return client;
  }

  /** The owners of the nodes, in sequence order. */
  String queue() throws Exception {
    var owners = new ArrayList<String>();
    for (String child : new QueueClient(observer, dir).sortedChildren()) {
      owners.add(names.get(observer.exists(dir + "/" + child, false).getEphemeralOwner()));
    }
    return owners.toString();
  }
}
