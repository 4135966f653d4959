package dev.warren.system.bench.contest;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.contest.ContestantProcess.Commit;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Measures one consuming contestant. Its JVM lives for the whole contest and so stays warm, but its consumer runs only
 * during a turn, so that the queue can be filled first. {@code dev.warren.contest.ConsumerTurns} is the other end.
 */
final class ConsumingContestant {

    final String name;
    final ContestantProcess process;
    private final ContestServers servers;
    private final boolean shortRun;
    private final Set<String> vhosts = new HashSet<>();

    ConsumingContestant(ContestServers servers, ContestEntry entry, boolean shortRun) throws IOException, SQLException {
        this.servers = servers;
        this.shortRun = shortRun;
        name = entry.name();
        // The order is not unique, so that a message that is handled twice leaves two rows.
        process = servers.start(
                entry, "shipments", "id bigint generated always as identity primary key, order_id uuid not null");
    }

    double warmUp() throws IOException, SQLException {
        return measure(ConsumingScenario.FOUR_THREADS, servers.database().port())
                .path("messagesPerSecond")
                .asDouble();
    }

    /** Fills the queue, has the contestant empty it, and returns messages a second and CPU time for each message. */
    ObjectNode measure(ConsumingScenario scenario, int databasePort) throws IOException, SQLException {
        var messages = OrderMessages.random(scenario.messages(shortRun), scenario.isOrdered());
        declareQueue(scenario);
        try (var broker = servers.connectToBroker(vhost(scenario))) {
            messages.publish(broker);
        }
        startConsumer(scenario, databasePort, messages.orders().size());
        var from = Instant.now();
        var before = process.cpu();
        process.awaitAnswer();
        var after = process.cpu();
        process.ask("stop");

        var rows = takeRows(scenario, messages);
        messages.requireStoredOnce(name, rows.stream().map(Commit::id).toList());
        messages.requireOrder(name, rows.stream().map(Commit::id).toList());
        var commits =
                rows.stream().map(Commit::at).filter(from::isBefore).sorted().toList();
        if (commits.isEmpty()) {
            throw new LocalException(
                    "NOT_MEASURED",
                    "%s handled all %s messages while it was starting, so none were left to measure"
                            .formatted(name, rows.size()));
        }
        double seconds = Duration.between(from, commits.getLast()).toNanos() / 1e9;
        var figures = JsonNodeFactory.instance.objectNode().put("messagesPerSecond", commits.size() / seconds);
        var cpu = figures.putObject("cpuMsPerMessage");
        after.millisPerUnitSince(before, commits.size()).forEach(cpu::put);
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
        process.ask("stop");
    }

    /** Blocks until the consumer has started and has handled a tenth of the messages. */
    private void startConsumer(ConsumingScenario scenario, int databasePort, int messages) throws IOException {
        process.ask("%s %s %s %s %s %s %s %s"
                .formatted(
                        process.jdbcUrl(databasePort),
                        servers.broker().administratorUri(vhost(scenario)),
                        scenario.poolSize(),
                        scenario.concurrency,
                        scenario.batchSize(),
                        scenario.waitMillis(),
                        messages,
                        scenario.isOrdered()));
    }

    /** Returns the handler's rows and empties its table. A handler that only waits leaves just the inbox rows. */
    private List<Commit> takeRows(ConsumingScenario scenario, OrderMessages messages) throws SQLException {
        var sent = new HashSet<>(messages.orders());
        List<Commit> rows = scenario.waitMillis() == 0
                ? process.commits("order_id", "shipments order by id")
                : process.commits("message_id", "inbox").stream()
                        .filter(it -> sent.contains(it.id()))
                        .toList();
        servers.database().execute(name, "truncate shipments");
        return rows;
    }
}
