package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.Measured.Latency;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.Database;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Compares programs that store orders and publish events. Each is a process with a separate database and virtual host
 * on the same servers. All run throughout and take turns, so a change in the machine's speed affects them alike.
 */
final class Contest implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String EXCHANGE = "order.events";
    private static final String QUEUE = "contest";

    /** Some publish far slower than they commit. */
    private static final Duration LONGEST_DELIVERY = Duration.ofMinutes(3);

    private static final int AS_MANY_AS_IT_CAN = 0;
    private static final int WARM_UP_STEP_SECONDS = 2;

    private final ContestServers servers;
    private final List<Runner> runners = new ArrayList<>();

    /** Blocks until all are ready. */
    Contest(Home home, List<ContestEntry> entries) throws IOException, SQLException {
        servers = new ContestServers(home);
        try {
            for (ContestEntry entry : entries) {
                runners.add(new Runner(entry));
            }
            for (Runner runner : runners) {
                runner.process.awaitAnswer();
            }
        } catch (IOException | SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Blocks for minutes.
     *
     * @return by contestant, the median of each figure, the range of its rate, and the figures of its warm-up
     * @throws LocalException {@code EVENTS_LOST}
     */
    JsonNode run(int rounds, Duration warmUpLimit, List<Integer> rates, int seconds, Consumer<String> progress)
            throws IOException, SQLException {
        var warmUps = new HashMap<String, ObjectNode>();
        for (Runner runner : runners) {
            warmUps.put(runner.name, new ContestWarmUp(warmUpLimit).run(runner.process, runner::warmUp, progress));
        }
        var order = new ArrayList<>(runners);
        for (int round = 0; round < rounds; round++) {
            for (Runner runner : order) {
                var measured = runner.measure(AS_MANY_AS_IT_CAN, seconds);
                progress.accept("%s of %s: %s %s".formatted(round + 1, rounds, runner.name, measured));
                measured.putObject("latencyMs");
                runner.figures.add(measured);
            }
            for (int rate : rates) {
                for (Runner runner : order) {
                    var latency = runner.measure(rate, seconds).get("latencyMs");
                    progress.accept("%s of %s: %s %s/s %s".formatted(round + 1, rounds, runner.name, rate, latency));
                    runner.figures.getLast().withObject("latencyMs").set(rate + "/s", latency);
                }
            }
            Collections.rotate(order, 1);
        }
        ObjectNode medians = JSON.createObjectNode();
        runners.forEach(runner -> medians.set(runner.name, runner.summary().set("warmUp", warmUps.get(runner.name))));
        return medians;
    }

    @Override
    public void close() {
        runners.forEach(runner -> runner.consumer.abort());
        servers.close();
    }

    /** A contestant, and the consumer of its events. */
    private final class Runner {

        private final String name;
        private final Connection consumer;
        private final List<ObjectNode> figures = new ArrayList<>();
        private final Map<UUID, Instant> received = new ConcurrentHashMap<>();
        private final ContestantProcess process;

        Runner(ContestEntry entry) throws IOException, SQLException {
            name = entry.name();
            var owner = servers.database().createWithTable(name, "orders", "id uuid primary key");
            servers.broker().admin().createVhost(name);
            consumer = consume();
            process = servers.start(
                    name,
                    entry.module(),
                    entry.mainClass(),
                    Map.of(
                            "CONTEST_DATABASE",
                                    Database.jdbcUrl(owner, servers.database().port()),
                            "CONTEST_BROKER", servers.broker().administratorUri(name),
                            "CONTEST_NAME", name));
        }

        /** Runs at full speed and then at a third of that rate, which leaves the JIT compiler a processor. */
        double warmUp() throws IOException, SQLException {
            double rate = measure(AS_MANY_AS_IT_CAN, WARM_UP_STEP_SECONDS)
                    .path("eventsPerSecond")
                    .asDouble();
            measure((int) Math.ceil(rate / 3), WARM_UP_STEP_SECONDS);
            return rate;
        }

        ObjectNode summary() {
            var rates = figures.stream()
                    .mapToDouble(it -> it.path("eventsPerSecond").asDouble())
                    .summaryStatistics();
            var summary = (ObjectNode) Figures.median(figures);
            summary.putArray("eventsPerSecondRange").add(rates.getMin()).add(rates.getMax());
            return summary;
        }

        private Connection consume() throws IOException {
            var connection = servers.connectToBroker(name);
            var channel = connection.createChannel();
            channel.exchangeDeclare(EXCHANGE, "topic", true);
            channel.queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
            channel.queueBind(QUEUE, EXCHANGE, "#");
            channel.basicConsume(QUEUE, true, new DefaultConsumer(channel) {
                @Override
                public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body)
                        throws IOException {
                    var at = Instant.now();
                    received.putIfAbsent(
                            UUID.fromString(JSON.readTree(body).path("order").asText()), at);
                }
            });
            return connection;
        }

        /** Blocks until every published event has been received. */
        ObjectNode measure(int perSecond, int seconds) throws IOException, SQLException {
            received.clear();
            try (var connection = servers.database().postgres().connectAsSuperuser(name);
                    var statement = connection.createStatement()) {
                statement.execute("truncate orders");
            }
            var before = servers.cpu(process);
            process.send(perSecond + " " + seconds);
            int placed = Integer.parseInt(process.awaitAnswer());
            Await.until(LONGEST_DELIVERY, () -> received.size() >= placed);
            var used = servers.cpu(process).perOrderSince(before, placed);
            var committed = committed();
            if (!received.keySet().equals(committed.keySet())) {
                throw new LocalException(
                        "EVENTS_LOST",
                        "%s committed %s orders, but the events of %s orders were received within %s"
                                .formatted(name, committed.size(), received.size(), LONGEST_DELIVERY));
            }
            var first = committed.values().stream().min(Instant::compareTo).orElseThrow();
            var last = received.values().stream().max(Instant::compareTo).orElseThrow();
            ObjectNode figures = JSON.createObjectNode()
                    .put(
                            "eventsPerSecond",
                            placed * 1e9 / Duration.between(first, last).toNanos());
            figures.set("cpuMsPerEvent", JSON.valueToTree(used));
            var latency = Latency.ofNanos(committed.entrySet().stream()
                    .mapToLong(it -> Duration.between(it.getValue(), received.get(it.getKey()))
                            .toNanos()));
            figures.set("latencyMs", JSON.valueToTree(latency.millis()));
            return figures;
        }

        /** When each order was, by the clock of the database, which is that of the machine. */
        private Map<UUID, Instant> committed() throws SQLException {
            var committed = new HashMap<UUID, Instant>();
            try (var connection = servers.database().postgres().connectAsSuperuser(name);
                    var statement = connection.createStatement();
                    var rows = statement.executeQuery("select id, pg_xact_commit_timestamp(xmin) from orders")) {
                while (rows.next()) {
                    committed.put(
                            rows.getObject(1, UUID.class),
                            rows.getObject(2, OffsetDateTime.class).toInstant());
                }
            }
            return committed;
        }
    }
}
