package dev.warren.internal.decider;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.ReturningMessage;
import dev.warren.internal.consume.Route;
import dev.warren.internal.consume.SagaEvent;
import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.internal.events.EventScope;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.Retries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes events to the service's decider: all of them, or those of one saga. */
record DeciderRoute<I, S>(
        Recipient recipient,
        String queue,
        BatchTransaction<?, S, I, ?> transaction,
        InputQueue<I, S> inputQueue,
        Executor dryRunThreads,
        Set<String> orderedTypes)
        implements Route {

    @Override
    public void execute(IncomingEvent event) {
        if (recipient.name() != null && event.isReplay()) {
            // A saga would repeat its steps for the past. No inbox entry is made, so the live copy is still handled.
            event.settle(Outcome.Done.REPLAY_IGNORED);
        } else if (recipient.name() != null
                && transaction.service().decider() instanceof InterceptedInputs it
                && it.isIntercepted(recipient.name(), event.event().event())) {
            Thread.startVirtualThread(
                    () -> convert(event, event.metadata(), event::settle).ifPresent(inputQueue::add));
        } else {
            convert(event, null, event::settle).ifPresent(inputQueue::add);
        }
    }

    private Optional<BatchInput<I, S>> convert(
            IncomingEvent incoming, @Nullable MessageMetadata intercepted, Consumer<Outcome.Failed> failed) {
        ReceivedEvent received = incoming.event();
        try {
            Object event = recipient.name() == null
                    ? received.event()
                    : new SagaEvent(
                            recipient.name(), received.event(), cause(incoming), intercepted, SagaOrigin.of(incoming));
            var headers = ApplicationHeaders.of(incoming.delivery().properties());
            I input = transaction.service().decider().toInput(event, received.sequence(), headers);
            return Optional.of(new BatchInput.Event<>(
                    incoming,
                    Objects.requireNonNull(input, "Decider.toInput returned null"),
                    orderedTypes.contains(received.type())
                            && Predecessors.areNamed(incoming.delivery().properties())));
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
            // Thrown on, it would close the channel, and the message would come again for ever.
            failed.accept(Outcome.Failed.thrown(e, Retries.DEFAULT));
            return Optional.empty();
        }
    }

    /** Clients other than Warren name the request that they answer in {@code correlation_id}. */
    private static @Nullable String cause(IncomingEvent event) {
        String cause = event.causationId();
        return cause != null ? cause : event.delivery().properties().getCorrelationId();
    }

    /** An event whose conversion fails belongs to no instance. Its failure is reported as that of the event. */
    @Override
    public Optional<ReturningMessage> returning(IncomingEvent event) {
        if (recipient.name() == null) {
            return Optional.empty();
        }
        return convert(event, null, reportedAlready -> {})
                .map(it -> transaction.service().decider().key(it.input()) instanceof EventScope key
                        ? new ReturningMessage(
                                event.inboxId(), key.scope(), event.event().at())
                        : null);
    }

    @Override
    public Optional<ReturningMessage> returning(Delivery unknown) {
        Date published = unknown.properties().getTimestamp();
        return Optional.ofNullable(recipient.name())
                .map(saga -> new ReturningMessage(
                        UUID.randomUUID(), saga, published == null ? null : published.toInstant()));
    }

    @Override
    public boolean acknowledgesLazily() {
        return recipient.name() == null;
    }

    @Override
    public Optional<String> dryRun(IncomingEvent event, Connection connection) throws SQLException {
        var outcomes = new ArrayList<Outcome>();
        var item = convert(event, null, outcomes::add);
        if (item.isPresent()) {
            transaction
                    .store(
                            connection,
                            List.of(new BatchInput.Event<>(event, item.get().input())),
                            0,
                            transaction.machine().now())
                    .settlements
                    .forEach(it -> outcomes.add(it.getValue()));
        }
        if (outcomes.getFirst() instanceof Outcome.Postponed postponed) {
            return Optional.of(postponed.reason());
        }
        return outcomes.getFirst() instanceof Outcome.Failed failed ? Optional.of(failed.reason()) : Optional.empty();
    }
}
