import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.log4j.*;

/** The application that uses Kafka. Usage: Producer BROKERS create|write|keep-writing TOPIC... */
public class Producer {
  private static final int PARTITIONS = 3;

  public static void main(String[] args) throws Exception {
    BasicConfigurator.configure(new ConsoleAppender(new PatternLayout("[%d] %p %m (%c)%n")));
    Logger.getRootLogger().setLevel(Level.INFO);
    Properties settings = new Properties();
    settings.put("bootstrap.servers", args[0]);
    settings.put("retry.backoff.ms", "500");
    List<String> topics = Arrays.asList(args).subList(2, args.length);
    try {
      if (args[1].equals("create")) create(settings, topics);
      else write(settings, topics, args[1].equals("keep-writing"));
    } catch (Exception error) {
      System.out.println(error);
      System.exit(1);
    }
  }

  private static void create(Properties settings, List<String> topics) throws Exception {
    try (Admin admin = Admin.create(settings)) {
      for (String topic : topics)
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3))).all().get();
    }
  }

  /** Writes to each partition, either once with an acknowledgement, or for ever at two records a second. */
  private static void write(Properties settings, List<String> topics, boolean forEver) throws Exception {
    settings.put("acks", "all");
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      do {
        for (String topic : topics)
          for (int partition = 0; partition < PARTITIONS; partition++) {
            var result = producer.send(new ProducerRecord<>(topic, partition, "key", "value"));
            if (forEver) Thread.sleep(500);
            else result.get();
          }
      } while (forEver);
    }
  }
}
