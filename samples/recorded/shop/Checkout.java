import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A shop that saves each order as a znode, and never deletes one. Usage: Checkout CONNECT-STRING */
public class Checkout {
  private static final Logger LOG = LoggerFactory.getLogger("shop.Checkout");
  private static final Random RANDOM = new Random(1);

  public static void main(String[] args) throws Exception {
    ZooKeeper zk = new ZooKeeper(args[0], 30_000, event -> {});
    createTree(zk);
    LOG.info("Ready for orders");

    BlockingQueue<Integer> waiting = new LinkedBlockingQueue<>();
    AtomicInteger next = new AtomicInteger(7000);
    var timer = Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "timer"));
    timer.scheduleAtFixedRate(() -> waiting.add(next.incrementAndGet()), 0, 700, TimeUnit.MILLISECONDS);
    timer.scheduleAtFixedRate(() -> LOG.info("Status: waiting={}", waiting.size()), 3050, 3000, TimeUnit.MILLISECONDS);
    while (true) save(zk, waiting.take());
  }

  private static void createTree(ZooKeeper zk) throws Exception {
    List<Op> tree = new ArrayList<>();
    for (String path : List.of("", "/orders", "/stock", "/config", "/instances")) tree.add(create(path, ""));
    for (int item = 100; item < 220; item++) tree.add(create("/stock/item-" + item, "" + RANDOM.nextInt(500)));
    tree.add(create("/config/prices", "9.90\n".repeat(120)));
    tree.add(create("/config/currency", "CNY"));
    zk.multi(tree);
    zk.create("/shop/instances/shop-1", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
  }

  private static Op create(String path, String data) {
    return Op.create("/shop" + path, data.getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  private static void save(ZooKeeper zk, int order) throws InterruptedException {
    // Some customers ask for items that do not exist, which makes a steady warning.
    int item = 100 + RANDOM.nextInt(130);
    try {
      if (zk.exists("/shop/stock/item-" + item, false) == null) {
        LOG.warn("Order {} declined: item {} is not in stock", order, item);
        return;
      }
      byte[] data = ("{\"item\":" + item + "}").getBytes();
      zk.create("/shop/orders/order-" + order, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      LOG.info("Order {} saved", order);
    } catch (KeeperException e) {
      LOG.error("Order {} failed: {}", order, e.getMessage());
    }
  }
}
