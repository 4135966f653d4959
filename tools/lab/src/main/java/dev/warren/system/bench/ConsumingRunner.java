package dev.warren.system.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.system.rig.Database;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Measures one consuming contestant. Its JVM lives for the whole contest and so stays warm, but its consumer runs only
 * during a turn, so that the queue can be filled first. {@code dev.warren.contest.ConsumerTurns} is the other end.
 */
final class ConsumingRunner {

    private record Row(UUID order, Instant committed) {}

    private final ContestServers servers;
    private final String name;
    private final DatabaseRole owner;
    private final ContestantProcess process;
    private final Set<String> vhosts = new HashSet<>();

    ConsumingRunner(ContestServers servers, String name, String module, String mainClass)
            throws IOException, SQLException {
        this.servers = servers;
        this.name = name;
        // The order is not unique, so that a message that is handled twice leaves two rows.
        owner = servers.database()
                .createWithTable(
                        name,
                        "shipments",
                        "id bigint generated always as identity primary key, order_id uuid not null");
        process = servers.start(name, module, mainClass, Map.of());
    }

    String name() {
        return name;
    }

    ContestantProcess process() {
        return process;
    }

    String jdbcUrl(int port) {
        return Database.jdbcUrl(owner, port);
    }

    /** Fills the queue, has the contestant empty it, and returns messages a second and CPU time for each message. */
    ObjectNode measure(ConsumingScenario scenario, int databasePort, OrderMessages messages)
            throws IOException, SQLException {
        declareQueue(scenario);
        try (var broker = servers.connectToBroker(vhost(scenario))) {
            messages.publish(broker);
        }
        startConsumer(scenario, databasePort, messages.orders().size());
        var from = Instant.now();
        var before = servers.cpu(process);
        process.awaitAnswer();
        var after = servers.cpu(process);
        stopConsumer();

        var rows = takeRows(scenario, messages);
        messages.requireStoredOnce(name, rows.stream().map(Row::order).toList());
        messages.requireOrder(name, rows.stream().map(Row::order).toList());
        var commits = rows.stream()
                .map(Row::committed)
                .filter(from::isBefore)
                .sorted()
                .toList();
        if (commits.isEmpty()) {
            throw new LocalException(
                    "NOT_MEASURED",
                    "%s handled all %s messages while it was starting, so none were left to measure"
                            .formatted(name, rows.size()));
        }
        double seconds = Duration.between(from, commits.getLast()).toNanos() / 1e9;
        var figures = JsonNodeFactory.instance.objectNode().put("messagesPerSecond", commits.size() / seconds);
        var cpu = figures.putObject("cpuMsPerMessage");
        after.perOrderSince(before, commits.size()).forEach(cpu::put);
        return figures;
    }

    /** Warren uses another queue for a handler with concurrency, and would keep consuming the unused one. */
    private String vhost(ConsumingScenario scenario) {
        return name
                + (scenario.isOrdered() ? "-ordered" : "")
                + (scenario.concurrency == 1 ? "-default" : "-concurrent");
    }

    /** The contestant declares its own queue, in a turn without messages. */
    private void declareQueue(ConsumingScenario scenario) throws IOException {
        String vhost = vhost(scenario);
        if (!vhosts.add(vhost)) {
            return;
        }
        var admin = servers.broker().admin();
        admin.createVhost(vhost);
        startConsumer(scenario, servers.database().port(), 0);
        process.awaitAnswer();
        boolean bound = Await.until(
                Await.LIMIT,
                () -> admin.bindings(vhost).stream()
                        .anyMatch(it -> it.source().equals(OrderMessages.EXCHANGE)
                                && it.routingKey().equals(OrderMessages.TYPE)));
        if (!bound) {
            throw new LocalException(
                    "CONTESTANT_FAILED",
                    "%s did not bind a queue to %s within %s".formatted(name, OrderMessages.EXCHANGE, Await.LIMIT));
        }
        stopConsumer();
    }

    /** Blocks until the consumer has started and has handled a tenth of the messages. */
    private void startConsumer(ConsumingScenario scenario, int databasePort, int messages) throws IOException {
        process.send("%s %s %s %s %s %s %s %s"
                .formatted(
                        jdbcUrl(databasePort),
                        servers.broker().administratorUri(vhost(scenario)),
                        scenario.poolSize(),
                        scenario.concurrency,
                        scenario.batchSize(),
                        scenario.waitMillis(),
                        messages,
                        scenario.isOrdered()));
        process.awaitAnswer();
    }

    private void stopConsumer() throws IOException {
        process.send("stop");
        process.awaitAnswer();
    }

    /** Returns the handler's rows and empties its table. A handler that only waits leaves just the inbox rows. */
    private List<Row> takeRows(ConsumingScenario scenario, OrderMessages messages) throws SQLException {
        boolean inserts = scenario.waitMillis() == 0;
        String query = inserts
                ? "select order_id, pg_xact_commit_timestamp(xmin) from shipments order by id"
                : "select message_id, pg_xact_commit_timestamp(xmin) from inbox";
        var rows = new ArrayList<Row>();
        try (var connection = servers.database().postgres().connectAsSuperuser(name);
                var statement = connection.createStatement()) {
            try (var found = statement.executeQuery(query)) {
                while (found.next()) {
                    rows.add(new Row(
                            found.getObject(1, UUID.class),
                            found.getObject(2, OffsetDateTime.class).toInstant()));
                }
            }
            statement.execute("truncate shipments");
        }
        var sent = new HashSet<>(messages.orders());
        rows.removeIf(row -> !inserts && !sent.contains(row.order()));
        return rows;
    }
}
