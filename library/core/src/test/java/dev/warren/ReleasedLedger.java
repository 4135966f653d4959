package dev.warren;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** A service with ordered events and a saga. Its {@code main} runs on the released library. */
final class ReleasedLedger {

    @Event(value = "ledger.booked.v1", ordered = true)
    record Booked(String account, int number) {}

    @Event("ledger.audit.v1")
    record Audit(String id) {}

    @Event("ledger.audited.v1")
    record Audited(String id) {}

    private static final Effect<Audit> FILE = Effect.named("file");
    private static final SagaDefinition<Audit> AUDIT = SagaDefinition.of("audit", Audit.class, Audit::id)
            .startsOn(Booked.class, it -> new Audit(it.account() + " " + it.number()))
            .step(
                    "audit",
                    it -> it.publish(Audit.class, data -> data)
                            .completesOn(Audited.class)
                            .timeout(Duration.ofMinutes(10))
                            .noCompensation())
            .step(
                    "file",
                    it -> it.call(FILE, data -> data)
                            .timeout(Duration.ofSeconds(10))
                            .retries(Retries.times(10, Duration.ofSeconds(1)))
                            .noCompensation());

    private ReleasedLedger() {}

    static WarrenBuilder ledger(DataSource database, String broker, String release) {
        return Warren.service("ledger")
                .database(database)
                .broker(broker)
                .publishes(Audited.class)
                .saga(AUDIT)
                .effect(
                        FILE,
                        (it, key) -> Sql.transact(
                                database,
                                connection -> Sql.update(connection, "insert into filed values (?, ?)", it.id(), key)))
                .on(Audit.class, (it, transaction) -> transaction.publish(new Audited(it.id())))
                .on(Booked.class, (it, transaction) -> book(transaction, it.account(), it.number(), release));
    }

    static void book(Warren.Transaction transaction, String account, int number, String release) throws SQLException {
        if (number % 7 == 3 && transaction.message().attempt() == 1) {
            throw new IllegalStateException("the later events must wait");
        }
        Sql.update(transaction.connection(), "insert into lines values (?, ?, ?)", account, number, release);
    }

    /** Runs until its input ends. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (var database = new HikariDataSource()) {
            database.setJdbcUrl(arguments[0]);
            database.setUsername(arguments[1]);
            database.setPassword(arguments[2]);
            var ledger = ledger(database, arguments[3], arguments[4]).startupTimeout(Duration.ofMinutes(2));
            Files.createFile(Path.of(arguments[5] + ".starting"));
            try (var warren = ledger.start()) {
                warren.awaitBroker(Duration.ofMinutes(2));
                Files.createFile(Path.of(arguments[5]));
                System.in.readAllBytes();
            }
        }
    }
}
