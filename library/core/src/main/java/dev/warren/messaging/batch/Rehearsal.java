package dev.warren.messaging.batch;

import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.retry.FailedMessages;
import dev.warren.messaging.tracing.Tracing;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Dead letters handled as if they were redriven, in transactions that are rolled back: nothing is published or performed. Only on the writing thread. */
record Rehearsal<I, S>(BatchTransaction<?, S, I, ?> batches) {

    /** The one way to a rollback that every manager of transactions knows. */
    private static final class Over extends RuntimeException {}

    /** The reason of each that fails. A letter sees what those before it have stored, back to the last that broke a transaction. */
    List<String> failures(List<DeadLetter> letters) throws SQLException {
        var reasons = new ArrayList<String>();
        var left = new ArrayDeque<>(letters);
        int leftAtLostConnection = -1;
        while (!left.isEmpty()) {
            try {
                batches.surroundings().database().run(transaction -> {
                    for (; !left.isEmpty(); left.remove()) {
                        failure(transaction, left.element()).ifPresent(reasons::add);
                    }
                    throw new Over();
                });
            } catch (SQLException | RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
                if (batches.surroundings().database().outage(e).isPresent()) {
                    throw e;
                }
                if (Failures.isLostConnection(e) && leftAtLostConnection != left.size()) {
                    // One lost connection says nothing about the letter, so it is tried again.
                    leftAtLostConnection = left.size();
                } else if (left.poll() != null) {
                    reasons.add(FailedMessages.Failure.reasonOf(e));
                }
            }
        }
        return reasons;
    }

    private Optional<String> failure(Connection transaction, DeadLetter letter) throws SQLException {
        var service = batches.service();
        var machine = batches.surroundings().machine();
        var delivery = batches.messages().identified(Delivery.stored(letter.properties(), letter.body()));
        var span = Tracing.none().processing(service.participant().queue(), delivery);
        var arrival = Arrival.of(delivery, batches.messages(), service.decider(), span);
        return batches.store(transaction, List.of(arrival), 0, machine.now()).outcomes.stream()
                .map(Fold.Outcome::copy)
                .filter(Objects::nonNull)
                .map(copy -> String.valueOf(Headers.text(copy.message().properties(), FailedMessages.REASON)))
                .findFirst();
    }
}
