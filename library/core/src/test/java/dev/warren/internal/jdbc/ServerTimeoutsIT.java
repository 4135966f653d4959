package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.Settings;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

@Tag("slow")
@WithBrokerAndDatabase
class ServerTimeoutsIT {

    @Test
    void the_cleaner_takes_fewer_rows_when_a_batch_is_cancelled(DataSource database) throws Exception {
        Sql.transact(database, transaction -> Sql.update(transaction, """
                create table receipts as select now() - interval '1 year' as at from generate_series(1, 2000);
                create function cancel() returns trigger language plpgsql as $$ begin
                    if (select count(*) from deleted) > 500 then raise query_canceled; end if;
                    return null;
                end $$;
                create trigger cancel after delete on receipts referencing old table as deleted
                    for each statement execute function cancel()"""));

        try (var cleaner = new Cleaner(
                database,
                List.of(AgedRows.deleted("receipts", "at", Duration.ofDays(1))),
                Settings.read(RetentionSettings.class, (name, type) -> null),
                Clock.systemUTC(),
                new SimpleMeterRegistry())) {
            cleaner.start(() -> true);

            await().until(() -> isEmpty(database, "receipts"));
        }
    }

    @Test
    void a_transaction_that_was_idle_for_too_long_is_a_lost_connection_and_no_outage(DataSource database)
            throws SQLException {
        Sql.transact(database, it -> Sql.update(it, "create table inbox (); create table outbox ()"));

        var failure = catchThrowable(() -> Sql.transact(database, transaction -> {
            int pid = transaction.unwrap(PGConnection.class).getBackendPID();
            Sql.update(transaction, "set local idle_in_transaction_session_timeout = '10ms'");
            await().until(() -> isEmpty(database, "pg_stat_activity where pid = " + pid));
            return Sql.update(transaction, "delete from inbox");
        }));

        assertThat(failure).matches(Failures::isLostConnection);
        var policy = FailurePolicy.of(FailurePolicy.Work.OUTBOX_SWEEP, Transactions.of(database));
        assertThat(policy.classify(failure).action()).isNotEqualTo(FailurePolicy.Action.OUTAGE);
    }

    private static boolean isEmpty(DataSource database, String rows) throws SQLException {
        return Sql.select(database, "select from " + rows, row -> true).isEmpty();
    }
}
