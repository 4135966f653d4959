package dev.warren.conformance;

import static dev.warren.conformance.Shop.EXISTING_QUEUE;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.ChildJvm;
import dev.warren.Warren;
import dev.warren.conformance.Workload.Round;
import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

/** Each method causes a fault, and publishes the round {@link Round#DURING_FAULT} so that the fault affects it. */
record Faults(DatabaseSetup database, BrokerSetup broker) {

    /** One publishes and one consumes. Further ones, such as that which reads the journal's age, are not reopened. */
    private static final int LASTING_CONNECTIONS = 2;

    private static final String BLOCKED_TABLES = """
            select distinct relation from pg_locks
            where not granted and database = (select oid from pg_database where datname = current_database())
                and relation in ('outbox'::regclass, 'inbox'::regclass)""";

    /** A lock holds the sweep and a handler in their statements, so that the silence begins in the middle of both. */
    void silenceDatabase(Warren warren) throws Exception {
        UUID imported = Workload.expect(database.direct, Round.DURING_FAULT, "imported");
        database.direct.setAutoCommit(false);
        Sql.update(database.direct, "lock table outbox, inbox");
        broker.send(EXISTING_QUEUE, List.of(imported));
        until(
                "statements wait for both tables",
                () -> database.select(BLOCKED_TABLES).size() == 2);
        database.network.silenceAndFailOver();
        database.direct.setAutoCommit(true);
        publishDirectly(warren);
    }

    void silenceBroker(Application application) throws Exception {
        broker.network.silence();
        application.publish(Round.DURING_FAULT);
        importOrders(Round.DURING_FAULT);
    }

    /** Closes the consumers' channels more often than the delivery limit allows, as the consumer timeout would. */
    void interruptDatabase(Warren warren) throws Exception {
        database.network.setReachable(false);
        importOrders(Round.DURING_FAULT);
        publishDirectly(warren);
        until("health reports the outage", () -> !"up".equals(warren.health().get("database")));
        for (int i = 0; i < BrokerSetup.DELIVERY_LIMIT + 2; i++) {
            broker.network.disconnect();
            until("the service reconnects", () -> broker.network.connections() >= LASTING_CONNECTIONS);
            // A service that consumes during the outage has subscribed and received the messages by then.
            Await.until(Duration.ofSeconds(2), () -> false);
        }
        database.network.setReachable(true);
    }

    /** Kills another JVM when it has committed its last events, and still has retries and delayed events to do. */
    void kill(Application.Settings settings, Path folder) throws Exception {
        Path log = folder.resolve("killed.log");
        var command = new ProcessBuilder(ChildJvm.command(Application.class, "-Xmx128m"));
        command.environment().put("SETTINGS", new ObjectMapper().writeValueAsString(settings));
        importOrders(Round.DURING_FAULT);
        Process child =
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            String last = "select id from expected where round = ? and effect = ?";
            until(
                    "the other JVM has published",
                    () -> !child.isAlive()
                            || !database.select(last, Round.DURING_FAULT, Workload.LAST_EFFECT)
                                    .isEmpty());
            if (!child.isAlive()) {
                throw new AssertionError("the other JVM has failed: " + Files.readString(log));
            }
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    /** Another team sends some messages to the existing queue, and the first one twice. */
    void importOrders(Round round) throws Exception {
        var ids = new ArrayList<UUID>();
        for (int i = 0; i < 5; i++) {
            ids.add(Workload.expect(database.direct, round, "imported"));
        }
        ids.add(ids.getFirst());
        broker.send(EXISTING_QUEUE, ids);
    }

    /** The application's own transactions on the pool would hang or fail, with or without Warren. */
    private void publishDirectly(Warren warren) throws SQLException {
        Workload.Transactions direct = work -> Workload.inOwnTransaction(database.direct, work);
        new Workload(warren, Round.DURING_FAULT).publish(direct, direct);
    }

    private static void until(String condition, Callable<Boolean> holds) {
        await(condition).pollInSameThread().atMost(Await.LIMIT).until(holds);
    }
}
