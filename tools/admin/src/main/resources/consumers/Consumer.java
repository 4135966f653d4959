// Requires amqp-client and jackson-databind. In Warren's folder, run: java -cp 'tools/launcher/target/lib/*' Consumer.java
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

public class Consumer {

    static final String QUEUE = "NAME.listener";

    static void handle(String id, String type, JsonNode data) {
        // An event can be delivered more than once. Store its id together with your changes, and skip known ids.
        System.out.println(id + " " + type + " " + data.get(data.has("userId") ? "userId" : "orderId").asText());
    }

    public static void main(String[] arguments) throws Exception {
        var json = new ObjectMapper();
        var broker = new ConnectionFactory();
        if (System.getenv("BROKER_URI").startsWith("amqps:")) {
            broker.useSslProtocol(tls(System.getenv("BROKER_CA"), System.getenv("BROKER_CERT")));
            broker.enableHostnameVerification();
        }
        broker.setUri(System.getenv("BROKER_URI"));
        try (var connection = broker.newConnection()) {
            var channel = connection.createChannel();
            var deliveries = new LinkedBlockingQueue<Delivery>();
            channel.confirmSelect();
            channel.basicQos(20);
            channel.basicConsume(QUEUE, false, (tag, delivery) -> deliveries.add(delivery),
                    tag -> end("the broker cancelled the consumer, as after a consumer timeout or the deletion of the queue"),
                    (tag, closed) -> {
                        if (!closed.isInitiatedByApplication()) end(closed.getMessage());
                    });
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

    static void end(String why) {
        System.err.println(QUEUE + ": " + why);
        System.exit(1);
    }

    /** Reads two PEM files: the CA certificate, and a private key with its certificate. Default: the JVM's stores. */
    static SSLContext tls(String authority, String own) throws Exception {
        if (authority == null && own == null) {
            return SSLContext.getDefault();
        }
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (authority != null) {
            for (var certificate : certificates(authority)) {
                store.setCertificateEntry("authority-" + store.size(), certificate);
            }
        }
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(authority == null ? null : store);
        if (own != null) {
            var chain = certificates(own);
            String key = Files.readString(Path.of(own)).split("-----(BEGIN|END) PRIVATE KEY-----")[1];
            var encoded = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(key));
            var factory = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm());
            store.setKeyEntry("own", factory.generatePrivate(encoded), new char[0], chain);
        }
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    static Certificate[] certificates(String file) throws Exception {
        String pem = Files.readString(Path.of(file));
        var bytes = new ByteArrayInputStream(pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes());
        return CertificateFactory.getInstance("X.509").generateCertificates(bytes).toArray(Certificate[]::new);
    }
}
