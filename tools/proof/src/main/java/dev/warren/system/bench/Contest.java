package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import dev.warren.local.Await;
import dev.warren.local.DatabaseRole;
import dev.warren.local.Folders;
import dev.warren.local.Jvm;
import dev.warren.local.LocalException;
import dev.warren.local.LocalPostgres;
import dev.warren.local.Ports;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.RabbitInstallation;
import dev.warren.local.RabbitNode;
import dev.warren.local.Secrets;
import dev.warren.system.bench.Measured.Latency;
import dev.warren.system.launcher.Home;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Contestants that store orders and say so, each a process with a database and a vhost of its own, on one server and one broker. All are there from
 * the beginning to the end and have their turns one after the other, so that a change of the machine befalls them alike.
 */
final class Contest implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String EXCHANGE = "order.events";
    private static final String QUEUE = "contest";

    /** Some publish far slower than they commit. */
    private static final Duration LONGEST_DELIVERY = Duration.ofMinutes(3);

    private static final int AS_MANY_AS_IT_CAN = 0;

    private final Home home;
    private final LocalPostgres postgres;
    private final RabbitNode broker;
    private final List<Runner> runners = new ArrayList<>();

    /** Blocks until all are ready. */
    Contest(Home home, List<String> names) throws IOException, SQLException {
        this.home = home;
        Path folder = home.local().resolve("contest");
        LocalPostgres.in(folder.resolve("postgres"), home.programs()).stop();
        RabbitNode.attach(folder.resolve("broker")).ifPresent(RabbitNode::kill);
        Folders.delete(folder);
        postgres = LocalPostgres.in(folder.resolve("postgres"), home.programs());
        broker = RabbitNode.in(folder.resolve("broker"), "/");
        // Both outlive this JVM, also when somebody interrupts it.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "contest-at-exit"));
        try {
            startDatabase();
            broker.start(RabbitInstallation.findOrInstall(line -> {}));
            for (String name : names) {
                runners.add(new Runner(name));
            }
        } catch (IOException | SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** It keeps the time of each commit. */
    private void startDatabase() throws SQLException {
        int port = Ports.anyFree();
        postgres.start(port);
        try (var connection = postgres.connectAsSuperuser("postgres");
                var statement = connection.createStatement()) {
            statement.execute("alter system set track_commit_timestamp = on");
        }
        postgres.stop();
        postgres.start(port);
    }

    /**
     * Blocks for minutes.
     *
     * @return by contestant, the median of each figure
     * @throws LocalException {@code EVENTS_LOST}
     */
    JsonNode run(int rounds, int warmUp, List<Integer> rates, int seconds, Consumer<String> progress)
            throws IOException, SQLException {
        for (Runner runner : runners) {
            runner.measure(AS_MANY_AS_IT_CAN, warmUp);
        }
        for (int round = 0; round < rounds; round++) {
            for (Runner runner : runners) {
                var measured = runner.measure(AS_MANY_AS_IT_CAN, seconds);
                progress.accept("%s of %s: %s %s".formatted(round + 1, rounds, runner.name, measured));
                measured.putObject("latencyMs");
                runner.figures.add(measured);
            }
            for (int rate : rates) {
                for (Runner runner : runners) {
                    var latency = runner.measure(rate, seconds).get("latencyMs");
                    progress.accept("%s of %s: %s %s/s %s".formatted(round + 1, rounds, runner.name, rate, latency));
                    runner.figures.getLast().withObject("latencyMs").set(rate + "/s", latency);
                }
            }
        }
        ObjectNode medians = JSON.createObjectNode();
        runners.forEach(runner -> medians.set(runner.name, Figures.median(runner.figures)));
        return medians;
    }

    @Override
    public void close() {
        runners.forEach(Runner::close);
        broker.stop();
        postgres.stop();
    }

    /** A contestant, and who hears what it says. */
    private final class Runner implements AutoCloseable {

        private final String name;
        private final Connection hearing;
        private final List<ObjectNode> figures = new ArrayList<>();
        private final Map<UUID, Instant> heard = new ConcurrentHashMap<>();
        private final Process process;
        private final PrintStream asked;
        private final BufferedReader answers;

        Runner(String name) throws IOException, SQLException {
            this.name = name;
            var role = new DatabaseRole(name, Secrets.newPassword());
            postgres.createDatabase(name, role, new DatabaseRole(name + "-reader", Secrets.newPassword()));
            try (var connection = postgres.connectAsSuperuser(name);
                    var statement = connection.createStatement()) {
                statement.execute("create table orders (id uuid primary key)");
                statement.execute("grant all on orders to public");
            }
            broker.admin().createVhost(name);
            hearing = hear();
            process = start(role);
            asked = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
            answers = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
            answer();
        }

        private Connection hear() throws IOException {
            try {
                var connection = broker.admin()
                        .connections("127.0.0.1", broker.amqpPort(), name)
                        .newConnection();
                var channel = connection.createChannel();
                channel.exchangeDeclare(EXCHANGE, "topic", true);
                channel.queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
                channel.queueBind(QUEUE, EXCHANGE, "#");
                channel.basicConsume(QUEUE, true, new DefaultConsumer(channel) {
                    @Override
                    public void handleDelivery(
                            String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body)
                            throws IOException {
                        var at = Instant.now();
                        heard.putIfAbsent(
                                UUID.fromString(
                                        JSON.readTree(body).path("order").asText()),
                                at);
                    }
                });
                return connection;
            } catch (TimeoutException e) {
                throw new IOException(e);
            }
        }

        private Process start(DatabaseRole role) throws IOException {
            var admin = broker.admin();
            var builder = new ProcessBuilder(
                            Jvm.JAVA,
                            "-Xmx512m",
                            "--enable-native-access=ALL-UNNAMED",
                            "-jar",
                            home.project()
                                    .resolve("tools/contest/%s/target/contestant.jar"
                                            .formatted(name.startsWith("warren-") ? "warren" : name))
                                    .toString())
                    .redirectError(home.local()
                            .resolve("contest")
                            .resolve(name + ".log")
                            .toFile());
            builder.environment()
                    .put(
                            "CONTEST_DATABASE",
                            postgres.jdbcUrl(name) + "?user=%s&password=%s".formatted(role.name(), role.password()));
            builder.environment()
                    .put(
                            "CONTEST_BROKER",
                            "amqp://%s:%s@127.0.0.1:%s/%s"
                                    .formatted(
                                            RabbitAdmin.encoded(admin.user()),
                                            RabbitAdmin.encoded(admin.password()),
                                            broker.amqpPort(),
                                            name));
            builder.environment().put("CONTEST_NAME", name);
            return builder.start();
        }

        private String answer() throws IOException {
            String answer = answers.readLine();
            if (answer == null) {
                throw new LocalException(
                        "CONTESTANT_FAILED", "%s has ended; .warren/contest/%s.log tells why".formatted(name, name));
            }
            return answer;
        }

        /** Blocks until everything that was said was also heard. */
        ObjectNode measure(int perSecond, int seconds) throws IOException, SQLException {
            heard.clear();
            try (var connection = postgres.connectAsSuperuser(name);
                    var statement = connection.createStatement()) {
                statement.execute("truncate orders");
            }
            var before = cpu();
            asked.println(perSecond + " " + seconds);
            int placed = Integer.parseInt(answer());
            Await.until(LONGEST_DELIVERY, () -> heard.size() >= placed);
            var used = cpu().perOrderSince(before, placed);
            var committed = committed();
            if (!heard.keySet().equals(committed.keySet())) {
                throw new LocalException(
                        "EVENTS_LOST",
                        "%s committed %s orders and %s were heard of within %s"
                                .formatted(name, committed.size(), heard.size(), LONGEST_DELIVERY));
            }
            var first = committed.values().stream().min(Instant::compareTo).orElseThrow();
            var last = heard.values().stream().max(Instant::compareTo).orElseThrow();
            ObjectNode figures = JSON.createObjectNode()
                    .put(
                            "eventsPerSecond",
                            placed * 1e9 / Duration.between(first, last).toNanos());
            figures.set("cpuMsPerEvent", JSON.valueToTree(used));
            var latency = Latency.ofNanos(committed.entrySet().stream()
                    .mapToLong(it -> Duration.between(it.getValue(), heard.get(it.getKey()))
                            .toNanos()));
            figures.set("latencyMs", JSON.valueToTree(latency.millis()));
            return figures;
        }

        private CpuTime cpu() {
            var pids = new LinkedHashMap<String, Long>();
            pids.put("JVM", process.pid());
            pids.put("database", postgres.process().orElseThrow().pid());
            pids.put("broker", broker.process().orElseThrow().pid());
            return CpuTime.of(pids);
        }

        /** When each order was, by the clock of the database, which is that of the machine. */
        private Map<UUID, Instant> committed() throws SQLException {
            var committed = new HashMap<UUID, Instant>();
            try (var connection = postgres.connectAsSuperuser(name);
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

        /** At the end of what it is asked, it ends. */
        @Override
        public void close() {
            asked.close();
            if (!Await.until(Duration.ofSeconds(20), () -> !process.isAlive())) {
                process.destroyForcibly();
            }
            hearing.abort();
        }
    }
}
