package dev.warren.internal.recovery;

import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.journal.JournalScan;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The part of the journal that a gap covers. Later entries have reached the service's queues.
 *
 * @param end the last offset, or -1 if there is no entry
 * @param problem why the service has no journal, or null if it has one
 */
record JournalPart(long end, @Nullable String problem) {

    /** Call it while the service's queues are bound. */
    static JournalPart untilNow(RecoveryContext context) throws IOException, SQLException, InterruptedException {
        if (context.running(Sql.transact(context.database(), context.instances()::read))
                .isEmpty()) {
            return new JournalPart(-1, null);
        }
        try (var broker = context.links().consuming().openForJournal()) {
            if (!context.topology().journal() && !context.hasJournal()) {
                return new JournalPart(-1, "The journal is off, so the missing events are unknown");
            }
            return new JournalPart(JournalScan.end(broker.connection()), null);
        } catch (IOException e) {
            if (!BrokerFailures.isMissingRight(e)) {
                throw e;
            }
            return new JournalPart(-1, "The broker user may not read the journal, so the missing events are unknown");
        }
    }
}
