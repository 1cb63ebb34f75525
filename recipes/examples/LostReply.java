import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** L15: a create succeeds, but its reply is lost. */
final class LostReply extends QueueClient {
  private final String guid = UUID.randomUUID().toString();

  LostReply(ZooKeeper zk, String dir) {
    super(zk, dir);
  }

  /** Bug: the first node may exist, and nothing will delete it. */
  void enqueueBlindly() throws Exception {
    // region create-again
    while (node == null) {
      try {
        node = create(guid + "-lock-");
      } catch (ConnectionLossException e) {
        continue;  // assumes it failed
      }
    }
    // endregion
  }

  /** Fix: creates another node only if none has the GUID. */
  void enqueue() throws Exception {
    // region find-own-node
    while (node == null) {
      try {
        node = create(guid + "-lock-");
      } catch (ConnectionLossException e) {
        node = findNode(guid);  // or null
      }
    }
    // endregion
  }

  private String findNode(String prefix) throws Exception {
    while (true) {
      // After a reconnect, this server may not have applied the create yet.
      var synced = new CompletableFuture<Code>();
      zk.sync(dir, (rc, path, context) -> synced.complete(Code.get(rc)), null);
      try {
        if (synced.get() != Code.OK) throw KeeperException.create(synced.get());
        for (String name : zk.getChildren(dir, false)) {
          if (name.startsWith(prefix)) return dir + "/" + name;
        }
        return null;
      } catch (ConnectionLossException e) {
        continue;  // safe to repeat
      }
    }
  }
}
