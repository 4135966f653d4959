package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import dev.warren.saga.Trips;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A consumer and the service that publishes to it, each with its own database, for tests of recovery. */
final class Warehouse implements AutoCloseable {

    @Event("pallet.arrived.v1")
    record Arrived(String pallet) {}

    @Event(value = "pallet.moved.v1", ordered = true)
    record Moved(String pallet, int shelf) {}

    static final Duration INTERVAL = Duration.ofMillis(400);

    final HikariDataSource database;
    TestVhost vhost;

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final HikariDataSource dockDatabase;
    private Warren dock;

    Warehouse() throws Exception {
        database = newLiveDatabase();
        dockDatabase = newDatabase();
        moveToNewBroker();
    }

    HikariDataSource newDatabase() throws Exception {
        return prepare(Migrated.pool());
    }

    /** The test kit's databases are disposable, and never hold their work. */
    HikariDataSource newLiveDatabase() throws Exception {
        HikariDataSource pool = Migrated.pool();
        pool.setConnectionInitSql("set warren.disposable = off");
        return prepare(pool);
    }

    /** Restores a backup as if it were years old. A marker's id begins with its time. */
    void restoreOld(TableBackup backup) throws Exception {
        backup.restore(database);
        execute("update warren_markers set written = array[overlay(written[1]::text placing '018' from 1)::uuid],"
                + " confirmed = null");
    }

    private HikariDataSource prepare(HikariDataSource pool) throws Exception {
        add(pool);
        Sql.transact(pool, it -> Sql.update(it, "create table done (position serial, name text)"));
        return pool;
    }

    void moveToNewBroker() throws InterruptedException {
        if (dock != null) {
            dock.close();
            dock = null;
        }
        vhost = add(TestBroker.freshVhost());
    }

    WarrenBuilder service() {
        return Warren.service("stock")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .meterRegistry(new SimpleMeterRegistry())
                .set("messaging.recovery.interval", INTERVAL);
    }

    WarrenBuilder stock() {
        return service().on(Arrived.class, (it, transaction) -> Workshop.store(transaction, it.pallet()));
    }

    Warren start(WarrenBuilder service) throws Exception {
        Warren warren = add(service.start());
        warren.awaitBroker(Await.LIMIT);
        return warren;
    }

    void awaitExchanges(int count) throws SQLException {
        String query = "select unnest(written)::text from warren_markers";
        List<String> before = texts(query);
        await().until(() ->
                texts(query).stream().filter(it -> !before.contains(it)).count() >= count);
    }

    /** Returns when the broker has confirmed the events. */
    void publish(Object... events) throws Exception {
        if (dock == null) {
            dock = start(Warren.service("dock")
                    .database(dockDatabase)
                    .broker(vhost.amqpUri().toString())
                    .meterRegistry(new SimpleMeterRegistry())
                    .publishes(Arrived.class, Moved.class, RecoveryIT.Joined.class, RecoveryIT.Left.class)
                    .publishes(Trips.RoomReserved.class));
        }
        dock.transact(transaction -> {
            for (Object event : events) {
                dock.publish(transaction, event);
            }
            return events;
        });
        dock.awaitIdle(Await.LIMIT);
    }

    static Object[] pallets(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> new Arrived(prefix + i)).toArray();
    }

    List<String> done() throws SQLException {
        return texts("select name from done order by position");
    }

    void awaitDone(int count) {
        await().until(this::done, it -> it.size() >= count);
    }

    static Gap awaitGap(Warren warren, Gap.Cause cause) throws Exception {
        String key = cause == Gap.Cause.MARKER_LOST || cause == Gap.Cause.DATABASE_RESTARTED ? "suspectedGap" : "gap";
        await().until(() -> String.valueOf(warren.health().get(key)), it -> it.startsWith(cause.name()));
        return warren.recovery().gap().orElseThrow();
    }

    /** Expects that the gap stays open after its delivery, dismisses it, and returns its last report. */
    Gap dismissDelivered(Warren warren) throws Exception {
        await().until(() -> !texts(
                        "select gap_id from warren_markers where gap_offset >= 0 and gap_approved_by is null")
                .isEmpty());
        warren.awaitIdle(Await.LIMIT);
        awaitExchanges(2);
        Gap gap = warren.recovery().gap().orElseThrow();

        assertThat(warren.recovery().dismiss(gap.id(), "alice")).isTrue();
        awaitNoGap(warren);
        return gap;
    }

    /** Also waits for the end of a suspicion, which health does not show. */
    void awaitNoGap(Warren warren) throws Exception {
        awaitExchanges(1);
        await().until(() -> texts("select service from warren_markers where gap_id is not null")
                        .isEmpty()
                && !warren.health().containsKey("gap"));
        warren.awaitIdle(Await.LIMIT);
    }

    List<String> texts(String query) throws SQLException {
        return Sql.select(database, query, row -> row.columns().getString(1));
    }

    void execute(String statement) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, statement));
    }

    <T extends AutoCloseable> T add(T resource) {
        resources.add(resource);
        return resource;
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }
}
