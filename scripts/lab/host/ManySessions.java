import org.apache.zookeeper.*;
import org.slf4j.*;

/** Holds 200 sessions with a timeout of 4 s, each on one of the servers. Usage: ManySessions CONNECT_STRING */
public class ManySessions {
  private static final Logger LOG = LoggerFactory.getLogger(ManySessions.class);

  public static void main(String[] args) throws Exception {
    String[] servers = args[0].split(",");
    for (int index = 0; index < 200; index++) {
      ZooKeeper client = new ZooKeeper(servers[index % servers.length], 4_000, event -> {});
      while (!client.getState().isConnected()) Thread.sleep(10);
    }
    LOG.info("All sessions committed");
    Thread.currentThread().join();
  }
}
