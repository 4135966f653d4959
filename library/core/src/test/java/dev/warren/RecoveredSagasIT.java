package dev.warren;

import static dev.warren.Warehouse.awaitGap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Warehouse.Arrived;
import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RecoveredSagasIT {

    record Pallet(String name) {}

    @Event("stock.shelve.v1")
    record Shelve(String pallet) {}

    private static final Effect<Pallet> BILL = Effect.named("bill");

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final List<String> keys = new CopyOnWriteArrayList<>();

    RecoveredSagasIT() throws Exception {}

    private static SagaDefinition<Pallet> billed(String name) {
        return SagaDefinition.of(name, Pallet.class, Pallet::name)
                .step(
                        "bill",
                        it -> it.call(BILL, pallet -> pallet)
                                .timeout(Await.LIMIT)
                                .noCompensation())
                .step(
                        "shelve",
                        it -> it.publish(Shelve.class, pallet -> new Shelve(pallet.name()))
                                .noCompensation());
    }

    private void awaitCompleted(int count) {
        await().until(() -> warehouse
                        .texts("select key from warren_sagas where status = 'COMPLETED'")
                        .size()
                == count);
    }

    @Test
    void a_saga_that_starts_again_repeats_its_keys_and_the_operator_is_warned_of_its_commands() throws Exception {
        var byHandler = billed("by-handler");
        Supplier<WarrenBuilder> stock = () -> warehouse
                .service()
                .saga(billed("by-event").startsOn(Arrived.class, it -> new Pallet(it.pallet())))
                .saga(byHandler)
                .on(Arrived.class, (it, transaction) -> transaction.startSaga(byHandler, new Pallet(it.pallet())))
                .effect(BILL, (pallet, key) -> keys.add(key));
        Warren before = warehouse.start(stock.get());
        warehouse.awaitExchanges(1);
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("a"));
        awaitCompleted(2);
        before.close();
        backup.restore(warehouse.database);

        Warren restored = warehouse.start(stock.get());
        Gap gap = awaitGap(restored, Cause.RESTORED);
        assertThat(restored.recovery().forecast().warnings())
                .isEqualTo(gap.unknown())
                .anyMatch(it -> it.startsWith("Saga by-event will send"))
                .anyMatch(it -> it.contains("handler starts a saga"));
        restored.recovery().recover(gap.id(), "alice");
        awaitCompleted(2);
        warehouse.awaitNoGap(restored);
        assertThat(keys).hasSize(4);
        assertThat(Set.copyOf(keys)).hasSize(2);

        warehouse.execute("delete from warren_sagas");
        warehouse.publish(new Arrived("a"));
        awaitCompleted(2);
        assertThat(Set.copyOf(keys)).as("a new event with the same key").hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(classes = {Arrived.class, Shelve.class})
    void a_deadline_waits_until_the_reply_that_a_restore_has_undone_is_recovered(Class<?> reply) throws Exception {
        var expected = SagaDefinition.of("expected", Pallet.class, Pallet::name)
                .step("arrival", it -> it.completesOn(reply).timeout(Duration.ofSeconds(1)));
        Supplier<WarrenBuilder> stock = () -> warehouse
                .service()
                .saga(expected)
                .publishes(Shelve.class)
                .on(Arrived.class, (it, transaction) -> {
                    Sql.select(transaction.connection(), "select pg_sleep(2)", row -> true);
                    transaction.publish(new Shelve(it.pallet()));
                });
        Warren before = warehouse.start(stock.get());
        warehouse.awaitExchanges(1);
        before.transact(it -> {
            before.startSaga(it, expected, new Pallet("a"));
            return Sql.update(it, "update warren_sagas set deadline = deadline + interval '1 hour'");
        });
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("a"));
        awaitCompleted(1);
        before.close();
        backup.restore(warehouse.database);
        warehouse.execute("update warren_sagas set deadline = deadline - interval '1 hour'");

        Warren restored = warehouse.start(stock.get());
        Gap gap = awaitGap(restored, Cause.RESTORED);
        await().until(() -> warehouse
                .texts("select key from warren_sagas where deadline > now() - interval '3 seconds'")
                .isEmpty());
        restored.recovery().recover(gap.id(), "alice");

        await().until(() -> warehouse
                .texts("select key from warren_sagas where step is not null")
                .isEmpty());
        assertThat(warehouse.texts("select status from warren_sagas")).containsExactly("COMPLETED");
    }
}
