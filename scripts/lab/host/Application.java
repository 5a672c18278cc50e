import org.apache.zookeeper.*;
import org.apache.zookeeper.data.*;
import org.slf4j.*;

/** An application that writes to a znode which only its own identity may write. Usage: Application CONNECT_STRING */
public class Application {
  private static final Logger LOG = LoggerFactory.getLogger(Application.class);
  private static final String PATH = "/application";

  public static void main(String[] args) throws Exception {
    ZooKeeper client = new ZooKeeper(args[0], 30_000, event -> {});
    for (int batch = 1; ; batch++) {
      try {
        if (client.exists(PATH, false) == null)
          client.create(PATH, new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.setData(PATH, new byte[0], -1);
        LOG.info("Batch {} committed", batch);
      } catch (KeeperException error) {
        LOG.error("Could not commit batch {}", batch, error);
      }
      Thread.sleep(1000);
    }
  }
}
