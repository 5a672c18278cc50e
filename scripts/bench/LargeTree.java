import java.io.File;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** Uses ZooKeeper's own classes. "load DIR" prints the node count, and "write DIR..." saves copies that all differ. */
public class LargeTree {
  private final DataTree tree = new DataTree();

  public static void main(String[] args) throws Exception {
    LargeTree large = new LargeTree();
    if (args[0].equals("load")) {
      storage(args[1]).restore(large.tree, new ConcurrentHashMap<>(), (header, body, digest) -> {});
      System.out.println(large.tree.getNodeCount());
    } else {
      large.fill();
      for (int copy = 1; copy < args.length; copy++) {
        large.create("/copy-" + copy, 0);
        storage(args[copy]).save(large.tree, new ConcurrentHashMap<>(), false);
      }
    }
    System.exit(0);
  }

  private static FileTxnSnapLog storage(String folder) throws Exception {
    return new FileTxnSnapLog(new File(folder), new File(folder));
  }

  /** Creates a million znodes in one queue, and a million in small subtrees. */
  private void fill() throws Exception {
    create("/queue", 0);
    for (int item = 0; item < 1_000_000; item++) create("/queue/item-" + (1_000_000_000 + item), 120);
    create("/topics", 0);
    for (int topic = 0; topic < 10_000; topic++) {
      create("/topics/t" + topic, 40);
      for (int part = 1; part < 100; part++) create("/topics/t" + topic + "/replica-" + part, 40);
    }
  }

  private void create(String path, int bytes) throws Exception {
    long zxid = ++tree.lastProcessedZxid;
    tree.createNode(path, new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, zxid, 1_698_000_000_000L + zxid);
  }
}
