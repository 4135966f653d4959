package dev.warren.internal.recovery;

import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.journal.JournalScan;
import dev.warren.internal.publish.Publisher;
import dev.warren.internal.saga.Command;
import dev.warren.internal.saga.Programs;
import dev.warren.internal.saga.SagaInspection;
import dev.warren.internal.saga.SagaKey;
import dev.warren.internal.saga.SagaQueries;
import dev.warren.internal.saga.SagaTransactions;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaReport;
import dev.warren.saga.SagaStatus;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import javax.sql.DataSource;

/** Finds and cancels the saga instances whose commands a restore has undone. Thread-safe. */
public record RestoredSagas(SagaTransactions transactions, Publisher publisher, DataSource database) {

    private static final String REASON = "It had failed before the database was restored";

    boolean isEmpty() {
        return programs().names().isEmpty();
    }

    private Programs programs() {
        return transactions.engine().programs();
    }

    /** Reads as much of the lost period as the journal has. The comparison of the events reports the rest. */
    List<SagaReport> inspect(Connection broker, LostPeriod lost, long journalEnd)
            throws IOException, SQLException, InterruptedException {
        Instant from = coveredSince(broker, lost.snapshot(), journalEnd);
        var reports = new ArrayList<SagaReport>();
        for (SagaReport found : new SagaInspection(lost.service().name(), programs(), from).run(broker, database)) {
            List<SagaReport.Command> undone = found.commands().stream()
                    .filter(it -> !it.time().isAfter(lost.until()))
                    .toList();
            if (!undone.isEmpty()) {
                boolean hadFailed = found.mustBeCancelled() && !hasStartedAfter(found, lost.until());
                reports.add(new SagaReport(found.saga(), found.key(), found.status(), undone, hadFailed));
            }
        }
        return reports;
    }

    private static Instant coveredSince(Connection broker, Instant snapshot, long journalEnd)
            throws IOException, InterruptedException {
        try (var scan = new JournalScan(broker, "first", journalEnd, 1)) {
            Delivery first = scan.next();
            if (first == null || JournalScan.offset(first) == 0) {
                return snapshot;
            }
            Date time = first.properties().getTimestamp();
            return time != null && time.toInstant().isAfter(snapshot) ? time.toInstant() : snapshot;
        }
    }

    /** The service accepts requests while it holds its work, so the key may belong to a new instance by now. */
    private boolean hasStartedAfter(SagaReport saga, Instant time) throws SQLException {
        var queries =
                new SagaQueries(programs(), database, transactions.engine().clock());
        return queries.find(new SagaKey(saga.saga(), saga.key())).stream()
                .flatMap(it -> it.history().stream())
                .filter(it -> it.status() != SagaStatus.NOT_STARTED)
                .findFirst()
                .filter(it -> it.at().isAfter(time))
                .isPresent();
    }

    /** Cancels the instance, or prevents its start. Returns false if it is too late for that, or already done. */
    boolean cancel(SagaReport saga) throws SQLException {
        var command =
                new Command.SagaCommand(new SagaKey(saga.saga(), saga.key()), new SagaInput.Cancel(saga.key(), REASON));
        Sql.Work<Boolean> cancel = it -> transactions.apply(Schema.of(database).on(it), command);
        return publisher.transact(database, transaction -> publisher.checked(transaction, cancel));
    }
}
