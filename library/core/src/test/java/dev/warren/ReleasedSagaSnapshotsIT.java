package dev.warren;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** The latest release runs the same definition beside this one, and reads the snapshots that this one stores. */
@Tag("slow")
@WithBrokerAndDatabase
class ReleasedSagaSnapshotsIT {

    /** Runs in both releases. */
    static final class Gym {

        record Member(String id, int fee) {}

        @Event("gym.charge.v1")
        record Charge(String member, int fee) {}

        @Event("gym.refund.v1")
        record Refund(String member, int fee) {}

        @Event("gym.raised.v1")
        record Raised(String member, int fee) {}

        static final SagaDefinition<Member> MEMBER = SagaDefinition.of("member", Member.class, Member::id)
                .repeat(
                        "months",
                        it -> true,
                        month -> month.step(
                                        "pay",
                                        s -> s.publish(Charge.class, it -> new Charge(it.id(), it.fee()))
                                                .compensate(Refund.class, it -> new Refund(it.id(), it.fee())))
                                .sleep("month", ofDays(30)))
                .updatesOn(Raised.class, (it, raised) -> new Member(it.id(), raised.fee()));

        static WarrenBuilder service(DataSource database, String broker) {
            return Warren.service("gym")
                    .database(database)
                    .broker(broker)
                    .publishes(Raised.class)
                    .saga(MEMBER)
                    .on(Charge.class, (it, transaction) -> {})
                    .on(
                            Refund.class,
                            (it, transaction) ->
                                    Sql.update(transaction.connection(), "insert into refunds values (?)", it.fee()));
        }

        public static void main(String[] arguments) throws Exception {
            var database = new PGSimpleDataSource();
            database.setUrl(arguments[0]);
            database.setUser(arguments[1]);
            database.setPassword(arguments[2]);
            try (var warren = service(database, arguments[3]).start()) {
                warren.sagas().cancel("member", "raised", "leaves", "operator");
            }
        }
    }

    @Test
    void it_compensates_with_the_data_from_before_an_update(TestDatabase tables, TestVhost vhost, @TempDir Path folder)
            throws Exception {
        DataSource database = tables.pool();
        String broker = vhost.amqpUri().toString();
        Sql.transact(database, it -> Sql.update(it, "create table refunds (fee int)"));
        try (var pool = (AutoCloseable) database;
                var warren = Gym.service(database, broker).start()) {
            warren.awaitBroker(Await.LIMIT);
            warren.transact(it -> {
                warren.startSaga(it, Gym.MEMBER, new Gym.Member("raised", 20));
                warren.publish(it, new Gym.Raised("raised", 25));
                return true;
            });
            await().until(() ->
                    warren.sagas().find("member", "raised").orElseThrow().data().contains("25"));

            Path output = folder.resolve("output");
            int exitCode = ReleasedLibrary.LATEST
                    .program(Gym.class, tables.jdbcUrl(), tables.owner(), tables.password(), broker)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start()
                    .waitFor();
            assertThat(exitCode).as(Files.readString(output)).isZero();

            await().until(() -> Sql.select(database, "select fee from refunds", row -> row.number("fee"))
                    .equals(List.of(20L)));
        }
    }
}
