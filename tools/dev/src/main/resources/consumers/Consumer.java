// With amqp-client and jackson-databind; in Warren's folder: java -cp 'tools/proof/target/lib/*' Consumer.java
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import java.util.HashMap;
import java.util.concurrent.LinkedBlockingQueue;

public class Consumer {

    static final String QUEUE = "NAME.listener";

    static void handle(String id, String type, JsonNode data) {
        // An event may come twice: store its id together with what you do, and skip those you know.
        System.out.println(id + " " + type + " " + data.get("userId").asText());
    }

    public static void main(String[] arguments) throws Exception {
        var json = new ObjectMapper();
        var broker = new ConnectionFactory();
        if (System.getenv("BROKER_URI").startsWith("amqps:")) {
            broker.useSslProtocol(javax.net.ssl.SSLContext.getDefault());
            broker.enableHostnameVerification();
        }
        broker.setUri(System.getenv("BROKER_URI"));
        try (var connection = broker.newConnection()) {
            var channel = connection.createChannel();
            var deliveries = new LinkedBlockingQueue<Delivery>();
            channel.confirmSelect();
            channel.basicQos(20);
            channel.basicConsume(QUEUE, false, (tag, delivery) -> deliveries.add(delivery), tag -> System.exit(1));
            while (true) {
                var delivery = deliveries.take();
                var properties = delivery.getProperties();
                try {
                    handle(properties.getMessageId(), properties.getType(), json.readTree(delivery.getBody()));
                } catch (Exception failure) {
                    System.out.println(properties.getMessageId() + " failed: " + failure);
                    var headers = new HashMap<>(properties.getHeaders());
                    int attempts = ((Number) headers.getOrDefault("attempts", 0)).intValue() + 1;
                    headers.put("attempts", attempts);
                    headers.put("reason", "%.1000s".formatted(failure));
                    String next = QUEUE + (attempts < 10 ? ".retry" : ".dead");
                    channel.basicPublish(QUEUE, next, properties.builder().headers(headers).build(), delivery.getBody());
                    channel.waitForConfirmsOrDie();
                }
                channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
            }
        }
    }
}
