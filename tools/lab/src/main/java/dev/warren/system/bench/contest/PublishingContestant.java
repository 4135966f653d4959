package dev.warren.system.bench.contest;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.contest.ContestantProcess.Commit;
import dev.warren.system.bench.runner.Latency;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** A program that stores orders and publishes their events, together with a consumer of these events. */
final class PublishingContestant {

    static final int FULL_SPEED = 0;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String QUEUE = "contest";
    private static final int WARM_UP_STEP_SECONDS = 2;

    /** Some publish far slower than they commit. */
    private static final Duration LONGEST_DELIVERY = Duration.ofMinutes(3);

    final String name;
    final ContestantProcess process;
    private final ContestServers servers;
    private final Map<UUID, Instant> received = new ConcurrentHashMap<>();

    /** Starts the process, which answers when it is ready. */
    PublishingContestant(ContestServers servers, ContestEntry entry) throws IOException, SQLException {
        this.servers = servers;
        name = entry.name();
        servers.broker().admin().createVhost(name);
        consume();
        process = servers.start(entry, "orders", "id uuid primary key");
    }

    private void consume() throws IOException {
        var connection = servers.connectToBroker(name);
        servers.beforeClose(connection::abort);
        var channel = connection.createChannel();
        channel.exchangeDeclare(OrderMessages.EXCHANGE, "topic", true);
        channel.queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind(QUEUE, OrderMessages.EXCHANGE, "#");
        channel.basicConsume(QUEUE, true, new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body)
                    throws IOException {
                var at = Instant.now();
                received.putIfAbsent(
                        UUID.fromString(JSON.readTree(body).path("order").asText()), at);
            }
        });
    }

    /** Runs at full speed and then at a third of that rate, which leaves the JIT compiler a processor. */
    double warmUp() throws IOException, SQLException {
        double rate = measure(FULL_SPEED, WARM_UP_STEP_SECONDS)
                .path("eventsPerSecond")
                .asDouble();
        measure((int) Math.ceil(rate / 3), WARM_UP_STEP_SECONDS);
        return rate;
    }

    /** Blocks until every published event has been received. */
    ObjectNode measure(int perSecond, int seconds) throws IOException, SQLException {
        received.clear();
        servers.database().execute(name, "truncate orders");
        var before = process.cpu();
        int placed = Integer.parseInt(process.ask(perSecond + " " + seconds));
        Await.until(LONGEST_DELIVERY, () -> received.size() >= placed);
        var used = process.cpu().millisPerUnitSince(before, placed);
        List<Commit> commits = process.commits("id", "orders");
        if (!received.keySet().equals(commits.stream().map(Commit::id).collect(Collectors.toSet()))) {
            throw new LocalException(
                    "EVENTS_LOST",
                    "%s committed %s orders, but the events of %s orders were received within %s"
                            .formatted(name, commits.size(), received.size(), LONGEST_DELIVERY));
        }
        var first = commits.stream().map(Commit::at).min(Instant::compareTo).orElseThrow();
        var last = Collections.max(received.values());
        var latency = Latency.ofNanos(commits.stream()
                .mapToLong(
                        it -> Duration.between(it.at(), received.get(it.id())).toNanos()));
        ObjectNode figures = JSON.createObjectNode()
                .put(
                        "eventsPerSecond",
                        placed * 1e9 / Duration.between(first, last).toNanos());
        figures.set("cpuMsPerEvent", JSON.valueToTree(used));
        return figures.set("latencyMs", JSON.valueToTree(latency.millis()));
    }
}
