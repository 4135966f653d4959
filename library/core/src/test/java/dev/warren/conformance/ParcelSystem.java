package dev.warren.conformance;

import static dev.warren.conformance.Feature.ALIAS;
import static dev.warren.conformance.Feature.CATCH_UP;
import static dev.warren.conformance.Feature.LISTENER_QUEUE;
import static dev.warren.conformance.Feature.SEVERAL_INSTANCES;
import static dev.warren.conformance.Feature.SOURCE_QUEUE;

import com.rabbitmq.client.Delivery;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.WarrenBuilder;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestBroker;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The database, the virtual host and the instances of one run. */
final class ParcelSystem implements AutoCloseable {

    private static final Combination ENVIRONMENT = Combination.parse("NO_FAULT");
    private static final String SENDER = "sender";

    /** The saga calls refer to their instances, so they come last. */
    private static final String TABLES = """
            select schemaname || '.' || tablename from pg_tables
            where schemaname in ('public', 'warren') and tablename <> 'expected' order by tablename = 'warren_saga_calls'""";

    final ParcelService service;
    final DatabaseSetup database;
    final BrokerSetup broker;
    final Checker checker;
    final Instances consumers;

    /** The consumers themselves, unless events must be published while those are stopped. */
    final Instances publishers;

    /** The messages that the broker has got since {@link #recordPublished}. */
    final List<Delivery> published = new CopyOnWriteArrayList<>();

    private final FeatureSet features;
    private final HikariDataSource mailbox;

    ParcelSystem(FeatureSet features, DatabaseSetup database, BrokerSetup broker, Path mail) throws Exception {
        this.features = features;
        this.database = database;
        this.broker = broker;
        service = new ParcelService(features);
        checker = new Checker(ENVIRONMENT, database, broker, mail);
        int count = features.has(SEVERAL_INSTANCES) ? 2 : 1;
        mailbox = new TrackingPool(database.directUrl);
        service.mailbox = mailbox;
        if (features.has(CATCH_UP) || features.hasAny(Decisions.GAPS)) {
            createTables(SENDER);
            consumers = new Instances(count, database.directUrl, broker.directUri, service::consuming, service::start);
            publishers = new Instances(
                    count, database.directUrl, broker.directUri, number -> sender(), WarrenBuilder::start);
        } else {
            consumers = new Instances(
                    count,
                    database.directUrl,
                    broker.directUri,
                    number -> service.publishing(service.consuming(number)),
                    service::start);
            publishers = consumers;
        }
        if (features.has(Feature.DIFFERENT_HANDLERS)) {
            consumers.other = new OtherInstance(Feature.DIFFERENT_HANDLERS, this);
        }
        createTables(service.schema());
        Sql.update(database.direct, "alter table effects add transaction bigint default txid_current()");
        broker.channel.exchangeDeclare(Parcels.EXISTING_EXCHANGE, "fanout", true);
        if (features.hasAny(SOURCE_QUEUE, LISTENER_QUEUE)) {
            broker.channel.queueBind(Shop.EXISTING_QUEUE, Parcels.EXISTING_EXCHANGE, "");
        }
    }

    static DatabaseSetup newDatabase() throws Exception {
        return new DatabaseSetup(ENVIRONMENT);
    }

    static BrokerSetup newBroker() throws Exception {
        return new BrokerSetup(ENVIRONMENT, TestBroker.get());
    }

    private WarrenBuilder sender() {
        return service.publishing(service.named(SENDER)).set("messaging.schema", SENDER);
    }

    /** Before the first start, so that a pause can already apply to a catch-up. */
    private void createTables(String schema) throws Exception {
        Sql.update(database.direct, "create schema if not exists %1$s; set search_path = %1$s".formatted(schema));
        Sql.update(database.direct, DatabaseSetup.tablesOfWarren());
        Sql.update(database.direct, "set search_path = public, warren");
    }

    /** A listener's queue selects by the alias, and needs no binding. */
    void bindAlias() throws IOException {
        if (features.has(ALIAS) && !features.has(LISTENER_QUEUE)) {
            broker.channel.queueBind(ParcelService.QUEUE, Parcels.EXISTING_EXCHANGE, "");
        }
    }

    /** Removes the bindings that an administrator has made, and leaves those that Warren has made. */
    void unbindExistingExchange() throws IOException {
        for (String queue : List.of(Shop.EXISTING_QUEUE, ParcelService.QUEUE)) {
            broker.channel.queueUnbind(queue, Parcels.EXISTING_EXCHANGE, "");
        }
    }

    /** Call it when the publishers have declared their exchange. */
    void recordPublished() throws IOException {
        String queue = broker.channel.queueDeclare().getQueue();
        broker.channel.queueBind(queue, Parcels.EXISTING_EXCHANGE, "");
        broker.channel.queueBind(queue, Participant.exchangeOf(Parcels.TYPE), service.sentType());
        broker.channel.basicConsume(queue, true, (tag, message) -> published.add(message), tag -> {});
    }

    /** Returns the ids of the delayed events and occurrences that are not due before the run ends. */
    List<String> dueLater() throws SQLException {
        return database.select("select id from %s where said_at > now() + '1 day'".formatted(outbox()));
    }

    /** Names the published events that the broker has not confirmed, apart from those that are {@link #dueLater}. */
    List<String> unsent() throws SQLException {
        return database.select(
                "select 'unsent: ' || routing_key from %s where exchange <> 'shop.own' and said_at < now() + '1 day'"
                        .formatted(outbox()));
    }

    String outbox() {
        return publishers == consumers ? "outbox" : SENDER + ".outbox";
    }

    void purgeQueues() throws IOException {
        for (String queue : broker.queuesOfService()) {
            broker.channel.queuePurge(queue);
        }
    }

    /** Call it while the consumers are stopped. */
    void backUp() throws SQLException {
        Sql.update(database.direct, "drop schema if exists backup cascade; create schema backup");
        for (String table : database.select(TABLES)) {
            Sql.update(database.direct, "create table backup.\"%1$s\" as table %1$s".formatted(table));
        }
    }

    void restore() throws SQLException {
        List<String> tables = database.select(TABLES);
        Sql.update(database.direct, "truncate " + String.join(", ", tables));
        for (String table : tables) {
            Sql.update(
                    database.direct, "insert into %1$s overriding system value table backup.\"%1$s\"".formatted(table));
        }
    }

    @Override
    public void close() throws Exception {
        try (mailbox;
                consumers) {
            publishers.close();
        }
    }
}
