package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.RecoveryPeriod;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A restored instance gets all its replies before it has sent any of its commands again. */
@Tag("slow")
class RestoredRepliesIT {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String RESULT = "select status || ' ' || data from warren_sagas where step is null";

    record Order(String id, List<String> items, int parcels) {
        Order shipped() {
            return new Order(id, items, parcels + 1);
        }
    }

    @Event("stock.ship.v1")
    record Ship(String id, String item) {}

    @Event("stock.recall.v1")
    record Recall(String id) {}

    @Event("depot.approved.v1")
    record Approved(String id, List<String> items) {}

    @Event("depot.shipped.v1")
    record Shipped(String id) {}

    @Event("depot.refused.v1")
    record Refused(String id) {}

    @Event("depot.recalled.v1")
    record Recalled(String id) {}

    enum Shape {
        BY_COMMAND(saga -> saga.matchReplies(ReplyMatching.BY_COMMAND)
                .step(
                        "ship",
                        s -> s.publish(Ship.class, it -> new Ship(it.id(), "all"))
                                .completesOn(Shipped.class, (it, reply) -> it.shipped())
                                .timeout(DAY)
                                .noCompensation())),
        LIST(saga -> saga.forEach(
                "ship",
                Order::items,
                it -> it,
                s -> s.publish(Ship.class, it -> new Ship(it.data().id(), it.item()))
                        .completesOn(
                                Shipped.class, (it, reply) -> it.with(it.data().shipped()))
                        .timeout(DAY)
                        .noCompensation())),
        LOOP(saga -> saga.repeat(
                "parcels",
                it -> it.parcels() < 3,
                loop -> loop.step(
                        "ship",
                        s -> s.publish(Ship.class, it -> new Ship(it.id(), "next"))
                                .completesOn(Shipped.class, (it, reply) -> it.shipped())
                                .timeout(DAY)
                                .noCompensation()))),
        REFUSAL_AFTER_SUCCESS(saga -> saga.forEach(
                "ship",
                it -> List.of("refused last", "shipped first"),
                it -> it,
                s -> s.publish(Ship.class, it -> new Ship(it.data().id(), it.item()))
                        .completesOn(Shipped.class)
                        .failsOn(Refused.class)
                        .timeout(DAY)
                        .compensate(Recall.class, it -> new Recall(it.data().id())))),
        REFUSAL_AND_CONFIRMATION(saga -> saga.matchReplies(ReplyMatching.BY_COMMAND)
                .step(
                        "first",
                        s -> s.publish(Ship.class, it -> new Ship(it.id(), "pen"))
                                .completesOn(Shipped.class)
                                .timeout(DAY)
                                .compensate(Recall.class, it -> new Recall(it.id()))
                                .compensatedOn(Recalled.class))
                .step(
                        "second",
                        s -> s.publish(Ship.class, it -> new Ship(it.id(), "sold out"))
                                .completesOn(Shipped.class)
                                .failsOn(Refused.class)
                                .timeout(DAY)
                                .noCompensation()));

        final SagaDefinition<Order> saga;

        Shape(UnaryOperator<SagaDefinition<Order>> steps) {
            saga = steps.apply(SagaDefinition.of("order", Order.class, Order::id)
                    .step(
                            "approval",
                            s -> s.completesOn(
                                            Approved.class, (it, approved) -> new Order(it.id(), approved.items(), 0))
                                    .timeout(DAY)));
        }
    }

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final Instant began = Instant.now();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final AtomicReference<UUID> postponed = new AtomicReference<>();
    private final Warren depot = warehouse.start(Warren.service("depot")
            .database(warehouse.newDatabase())
            .broker(warehouse.vhost.amqpUri().toString())
            .publishes(Approved.class, Shipped.class, Refused.class, Recalled.class)
            .on(Recall.class, (it, transaction) -> {
                commands.add("recall");
                transaction.publish(new Recalled(it.id()));
            })
            .on(Ship.class, this::ship));

    RestoredRepliesIT() throws Exception {}

    private void ship(Ship command, Warren.Transaction transaction) throws SQLException {
        commands.add(command.item());
        switch (command.item()) {
            case "sold out" -> transaction.publish(new Refused(command.id()));
            case "refused last" -> postponed.set(transaction.message().id());
            case "shipped first" -> {
                transaction.publish(new Shipped(command.id()));
                depot.reply(transaction.connection(), postponed.get(), new Refused(command.id()));
            }
            default -> transaction.publish(new Shipped(command.id()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void it_ends_as_it_did_before_the_restore(Shape shape) throws Exception {
        List<String> result = runAndRestore(shape);
        List<String> handled = List.copyOf(commands);

        Warren warren = start(shape);
        warren.recovery().recover(new RecoveryPeriod(began, Instant.now()), "alice");
        warren.awaitIdle(Await.LIMIT);
        depot.awaitIdle(Await.LIMIT);

        assertThat(warehouse.texts(RESULT)).isEqualTo(result);
        assertThat(commands).isEqualTo(handled);
        assertThat(stored()).contains("used the kept Shipped").doesNotContain("warning", "earlyReplies");
    }

    @Test
    void a_reply_that_a_cancellation_overtakes_is_reported() throws Exception {
        runAndRestore(Shape.BY_COMMAND);

        Warren warren = start(Shape.BY_COMMAND);
        warren.transact(it -> warren.cancelSaga(it, Shape.BY_COMMAND.saga, "a", "too late"));

        assertThat(stored())
                .contains("depot.shipped.v1 seems to answer a command that a restore has undone")
                .doesNotContain("earlyReplies");
    }

    @Test
    void a_reply_from_before_the_start_is_reported() throws Exception {
        runAndRestore(Shape.BY_COMMAND);
        warehouse.execute("delete from warren_sagas; delete from inbox");

        try (var warnings = new Warnings()) {
            Warren warren = start(Shape.BY_COMMAND);
            warren.recovery().recover(new RecoveryPeriod(began, Instant.now()), Set.of("depot.shipped.v1"), "alice");
            warren.awaitIdle(Await.LIMIT);

            assertThat(warnings.containing("a restore has undone, but its instance has not started"))
                    .hasSize(1);
        }
        assertThat(warehouse.texts("select key from warren_sagas")).isEmpty();
    }

    @Test
    void the_warning_names_the_key_and_says_so_if_no_restore_is_known() throws Exception {
        runAndRestore(Shape.BY_COMMAND);
        Warren warren = start(Shape.BY_COMMAND);
        warren.recovery().recover(new RecoveryPeriod(began, Instant.now()), Set.of("depot.shipped.v1"), "alice");
        warehouse.awaitExchanges(2);
        if (warren.recovery().gap().orElse(null) instanceof Gap gap) {
            warren.recovery().dismiss(gap.id(), "alice");
        }
        warehouse.awaitNoGap(warren);

        try (var warnings = new Warnings()) {
            warren.sagas().cancel(Shape.BY_COMMAND.saga.name(), "a", "too late", "alice");

            await().until(() ->
                    !warnings.containing("by hand. Key: a. No restore is known").isEmpty());
        }
    }

    @Test
    void the_latest_release_continues_an_instance_that_keeps_a_reply(@TempDir Path folder) throws Exception {
        runAndRestore(Shape.BY_COMMAND);
        assertThat(stored()).contains("earlyReplies");

        var database = warehouse.database;
        Path output = folder.resolve("output");
        int exitCode = ReleasedLibrary.LATEST
                .program(
                        Cancel.class,
                        database.getJdbcUrl(),
                        database.getUsername(),
                        database.getPassword(),
                        warehouse.vhost.amqpUri().toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();

        assertThat(exitCode).as(Files.readString(output)).isZero();
        assertThat(warehouse.texts(RESULT)).singleElement().asString().startsWith("COMPENSATED");
    }

    static final class Cancel {
        public static void main(String[] arguments) throws Exception {
            var database = new PGSimpleDataSource();
            database.setUrl(arguments[0]);
            database.setUser(arguments[1]);
            database.setPassword(arguments[2]);
            var saga = Shape.BY_COMMAND.saga;
            try (var warren = Warren.service("stock")
                    .database(database)
                    .broker(arguments[3])
                    .saga(saga)
                    .start()) {
                warren.transact(it -> warren.cancelSaga(it, saga, "a", "rolled back"));
            }
        }
    }

    /** Recovers only the replies, and returns the result from before the restore. */
    private List<String> runAndRestore(Shape shape) throws Exception {
        Warren before = start(shape);
        before.transact(it -> before.startSaga(it, shape.saga, new Order("a", List.of(), 0)));
        var backup = TableBackup.of(warehouse.database);
        depot.transact(it -> {
            depot.publish(it, new Approved("a", List.of("pen", "ink")));
            return true;
        });
        List<String> result = await().until(() -> warehouse.texts(RESULT), it -> !it.isEmpty());
        assertThat(stored()).doesNotContain("kept");
        before.close();
        depot.awaitIdle(Await.LIMIT);
        backup.restore(warehouse.database);

        try (Warren warren = start(shape)) {
            Set<String> replies = switch (shape) {
                case REFUSAL_AND_CONFIRMATION -> Set.of("depot.shipped.v1", "depot.refused.v1", "depot.recalled.v1");
                case REFUSAL_AFTER_SUCCESS -> Set.of("depot.shipped.v1", "depot.refused.v1");
                case BY_COMMAND, LIST, LOOP -> Set.of("depot.shipped.v1");
            };
            warren.recovery().recover(new RecoveryPeriod(began, Instant.now()), replies, "alice");
            warren.awaitIdle(Await.LIMIT);
        }
        return result;
    }

    private Warren start(Shape shape) throws Exception {
        return warehouse.start(warehouse.service().saga(shape.saga));
    }

    private String stored() throws Exception {
        return warehouse.texts("select history || progress from warren_sagas").getFirst();
    }
}
