package dev.warren.messaging.batch;

import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.consume.Route;
import dev.warren.internal.consume.SagaEvent;
import dev.warren.messaging.Retries;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.inbox.Recipient;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Passes events to the service's decider: all of them, or those of one saga. */
record DeciderRoute<I, S>(
        Recipient recipient,
        String queue,
        BatchTransaction<?, S, I, ?> transaction,
        Intake<I, S> intake,
        Executor dryRunThreads)
        implements Route {

    @Override
    public void execute(IncomingEvent event) {
        if (recipient.name() != null && event.isReplay()) {
            // A saga would repeat its steps for the past. No inbox entry is made, so the live copy is still handled.
            event.settle(Outcome.Done.REPLAY_IGNORED);
        } else {
            convert(event, event::settle).ifPresent(intake::add);
        }
    }

    private Optional<Arrival<I, S>> convert(IncomingEvent incoming, Consumer<Outcome.Failed> failed) {
        Heard heard = incoming.event();
        try {
            Object event = recipient.name() == null ? heard.event() : new SagaEvent(recipient.name(), heard.event());
            I input = transaction.service().decider().toInput(event, heard.sequence());
            return Optional.of(
                    new Arrival.Event<>(incoming, Objects.requireNonNull(input, "Decider.toInput returned null")));
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
            // Thrown on, it would close the channel, and the message would come again for ever.
            failed.accept(Outcome.Failed.thrown(e, Retries.DEFAULT));
            return Optional.empty();
        }
    }

    @Override
    public boolean acknowledgesLazily() {
        return recipient.name() == null;
    }

    @Override
    public Optional<String> dryRun(IncomingEvent event, Connection connection) throws SQLException {
        var outcomes = new ArrayList<Outcome>();
        var arrival = convert(event, outcomes::add);
        if (arrival.isPresent()) {
            transaction
                    .store(
                            connection,
                            List.of(arrival.get()),
                            0,
                            transaction.machine().now())
                    .settlements
                    .forEach(it -> outcomes.add(it.getValue()));
        }
        return outcomes.getFirst() instanceof Outcome.Failed failed ? Optional.of(failed.reason()) : Optional.empty();
    }
}
