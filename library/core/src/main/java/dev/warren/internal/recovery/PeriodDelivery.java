package dev.warren.internal.recovery;

import dev.warren.internal.deadletters.DeadLetterRows;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Recovery;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;

/** Delivers the missing events of a period, and records the decision and its outcome in the audit log. */
record PeriodDelivery(RecoveryContext context, PeriodSelection selection, String actor) {

    Recovery.Result run(Comparison comparison, CompletableFuture<?> stopping)
            throws SQLException, IOException, InterruptedException {
        Sql.transact(context.database(), transaction -> {
            // A redriven message may be among the lost ones, and the journal has neither its edits nor its redrive.
            new DeadLetterRows(context.service())
                    .parkRedriven(transaction, selection.period().handler(), selection.types());
            context.table().audit(transaction, "RECOVERED", selection.describe(), actor);
            return true;
        });
        try {
            if (!comparison.run(-1, new GapDelivery(context, null, stopping))) {
                throw new IOException("the service is stopping or cannot empty its outbox; recover the period again");
            }
        } catch (IOException | SQLException | InterruptedException | RuntimeException failure) {
            try {
                // The failure's message could quote an event, which an erasure would not find here.
                audit("RECOVERY_FAILED", failure.getClass().getSimpleName() + "; recover it again");
            } catch (SQLException | RuntimeException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
        Recovery.Result result = comparison.tally().result();
        audit(
                "RECOVERY_COMPLETED",
                result.deliveredByHandler().values().stream()
                                .mapToLong(it -> it)
                                .sum() + " delivered");
        return result;
    }

    private void audit(String action, String outcome) throws SQLException {
        Sql.transact(context.database(), transaction -> {
            context.table().audit(transaction, action, selection.describe() + ": " + outcome, actor);
            return true;
        });
    }
}
