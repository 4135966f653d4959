package dev.warren.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import dev.warren.events.Address;
import dev.warren.events.AddressLookup;
import dev.warren.events.AddressStore;
import dev.warren.events.Catalogue;
import dev.warren.events.PaymentHolds;
import dev.warren.events.Search;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.fixtures.DatabaseTemplate;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.local.Await;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.internal.service.RunningService;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.messaging.requests.Handler;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The service in this process, on a real broker and a real database of its own, as its users and its neighbours see it. */
public final class RunningOrderService extends TestInfrastructure {

    private static final DatabaseTemplate MIGRATED =
            DatabaseTemplate.ofService(pool -> new Migrations(pool, MigrationsConfiguration.BY_APPLICATION).run());

    private final HttpClient http = HttpClient.newHttpClient();
    private final String heard = listen(OrderService.DESCRIPTION.participant().exchange());
    private final ArrayDeque<Delivery> said = new ArrayDeque<>();
    private final List<RunningService> instances;
    private final AtomicInteger requests = new AtomicInteger();

    RunningOrderService(int instances, Map<String, ?> configuration) {
        super(MIGRATED.copy(), RunningOrderService::definitions);
        this.instances = Stream.generate(() -> startService(configuration))
                .limit(instances)
                .toList();
    }

    private static String definitions(String vhost) {
        return Definitions.of(
                vhost,
                List.of(
                        OrderService.DESCRIPTION.participant(),
                        Somebody.INSTEAD_OF_USER_SERVICE,
                        Somebody.INSTEAD_OF_PAYMENT_SERVICE),
                ShopEvents.names(),
                Set.of());
    }

    /** Starts the service; blocks until it is ready and hears its queue. */
    public static RunningOrderService start(Map<String, ?> configuration) {
        return start(1, configuration);
    }

    /** Starts several instances, which are asked in turn. */
    public static RunningOrderService start(int instances, Map<String, ?> configuration) {
        return new RunningOrderService(instances, configuration);
    }

    /** Customers may order, so that a secured test needs no backend. */
    @Override
    public Map<String, String> properties() {
        var properties = new HashMap<>(super.properties());
        properties.put("orders.backend-only", "false");
        return properties;
    }

    public URI uri() {
        return instances.getFirst().uri();
    }

    /** Of every instance. */
    public List<URI> uris() {
        return instances.stream().map(RunningService::uri).toList();
    }

    /** The broker closes every connection; the services come back by themselves. */
    public void cutConnections() {
        vhost().admin().closeConnections(vhost().name());
    }

    /** As {@link RunningService#routes}. */
    public Set<String> routes() {
        return instances.getFirst().routes();
    }

    /** Asks the next instance. */
    public TestClient client() {
        return instances.get(requests.getAndIncrement() % instances.size()).client();
    }

    public Answer get(String path) {
        return client().get(path);
    }

    /** With its body as it is on the wire. */
    public HttpResponse<byte[]> getAs(String accept, String path) {
        try {
            var request = HttpRequest.newBuilder(uri().resolve(path)).header("Accept", accept);
            return http.send(request.timeout(Await.LIMIT).build(), BodyHandlers.ofByteArray());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("no answer to " + path, e);
        }
    }

    /** From now on somebody says who users are, until closed. */
    public Somebody somebodyAnswers(Handler<UserLookup, UserLookup.Found> handler) {
        return Somebody.on(vhost(), Catalogue.USER_LOOKUP, handler);
    }

    /** Until it is closed, a fake user-service keeps the addresses of the known users in this map, by their ID. */
    public Somebody somebodyKeepsAddresses(Map<UUID, Address> addresses, Predicate<UserId> isKnown) {
        Handler<AddressStore, AddressStore.Stored> store = asked -> {
            if (!isKnown.test(asked.userId())) {
                return new AddressStore.Stored(null);
            }
            var id = new UUID(asked.userId().hashCode(), asked.address().hashCode());
            addresses.put(id, asked.address());
            return new AddressStore.Stored(id);
        };
        return Somebody.on(
                vhost(),
                List.of(
                        Somebody.answer(Catalogue.ADDRESS_STORE, store),
                        Somebody.answer(
                                Catalogue.ADDRESS_LOOKUP,
                                asked -> new AddressLookup.Found(addresses.get(asked.addressId())))));
    }

    public Somebody somebodyAnswersHolds(Handler<PaymentHolds, PaymentHolds.Found> handler) {
        return Somebody.on(vhost(), Catalogue.PAYMENT_HOLDS, handler);
    }

    /** From now on no payment has a refund or a dispute, until closed. */
    public Somebody nothingIsHeld() {
        return somebodyAnswersHolds(asked -> new PaymentHolds.Found(List.of(), List.of()));
    }

    public Somebody somebodyAnswersSearches(Handler<Search, Search.Hits> handler) {
        return Somebody.on(vhost(), Catalogue.USER_SEARCH, handler);
    }

    /** @param headers names and values in turn */
    public Answer post(String path, String json, String... headers) {
        return client().post(path, json, headers);
    }

    public Answer put(String path, String json) {
        return client().send("PUT", path, json);
    }

    public Answer delete(String path) {
        return client().send("DELETE", path, "");
    }

    public Answer cancel(String orderId) {
        return post("/orders/" + orderId + "/cancel", "");
    }

    /** Says something as a neighbour does, about an order; with an id that was said before it says it again. */
    public void say(String type, String id, String order, byte[] body) {
        publish(noun(type) + ".events", envelope(type, id, order), body);
    }

    /** Publishes events with empty data about unknown orders, and waits once for all their confirms. */
    public void publishMany(String type, int count) throws Exception {
        var broker = new ConnectionFactory();
        broker.setUri(vhost().amqpUri());
        try (var connection = broker.newConnection();
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            for (int i = 0; i < count; i++) {
                var envelope = envelope(
                        type, UUID.randomUUID().toString(), UUID.randomUUID().toString());
                channel.basicPublish(noun(type) + ".events", type, envelope, "{}".getBytes(UTF_8));
            }
            channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
        }
    }

    private static String noun(String type) {
        return type.substring(0, type.indexOf('.'));
    }

    private static BasicProperties envelope(String type, String id, String order) {
        Map<String, Object> headers = Map.of(
                "cloudEvents:specversion",
                "1.0",
                "cloudEvents:id",
                id,
                "cloudEvents:source",
                "/" + noun(type) + "-service",
                "cloudEvents:type",
                type,
                "cloudEvents:subject",
                UUID.randomUUID().toString(),
                "cloudEvents:time",
                Instant.now().toString(),
                "cloudEvents:correlationid",
                order,
                "cloudEvents:sequence",
                "1");
        return new BasicProperties.Builder()
                .messageId(id)
                .type(type)
                .contentType("application/json")
                .headers(headers)
                .build();
    }

    /** Publishes an event about an order, as another service would. */
    public void publish(Object event) {
        String order = ShopEvents.order(event).orElseThrow().toString();
        say(ShopEvents.typeOf(event).name(), UUID.randomUUID().toString(), order, ShopEvents.write(event));
    }

    /** The next event that the service says; waits for it. */
    public Delivery hear() {
        if (!Await.until(Await.LIMIT, () -> !saidSoFar().isEmpty())) {
            throw new AssertionError("the service says nothing");
        }
        return said.removeFirst();
    }

    /** The next event about an order; waits for it, and forgets what is said of others meanwhile. */
    public Delivery hearOf(String order) {
        Delivery next = hear();
        return order.equals(next.getProperties().getCorrelationId()) ? next : hearOf(order);
    }

    /** What the service has said and nobody has asked for yet. */
    public List<Delivery> saidSoFar() {
        take(heard).forEach(it -> said.add(new Delivery(it.getEnvelope(), it.getProps(), it.getBody())));
        return List.copyOf(said);
    }
}
