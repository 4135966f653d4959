package dev.warren.messaging.handlers;

import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.batch.Routed;
import dev.warren.messaging.consume.Background;
import dev.warren.messaging.consume.Deliveries;
import dev.warren.messaging.consume.IncomingEvent;
import dev.warren.messaging.consume.Outcome;
import dev.warren.messaging.consume.Route;
import dev.warren.messaging.consume.ServiceContext;
import dev.warren.messaging.inbox.Inbox;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.inbox.Suspects;
import dev.warren.messaging.outbox.Outbox;
import dev.warren.messaging.retry.FailedMessages.Failure;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Provides what a runtime would, for {@link Handlers} that are created with the deprecated constructor. */
@Deprecated
final class StandaloneHandlers {
    private StandaloneHandlers() {}

    static Deliveries deliveries(
            Environment environment,
            Handlers.Source source,
            MessagingConfiguration configuration,
            MeterRegistry meters) {
        var context = new ServiceContext(
                environment.service(),
                environment.transactions(),
                new Inbox(),
                new Outbox(),
                new Suspects(),
                environment.machine(),
                environment.relay(),
                due -> environment.relay().accept(List.of()));
        return new Deliveries(
                context, source.messages(), source.unknownTypes(), configuration, meters, new Background.Threads());
    }

    static Route.Sagas sagas(Environment.BatchInput decider) {
        return (saga, queue) -> new SagaRoute(saga, queue, decider);
    }

    private record SagaRoute(Recipient recipient, String queue, Environment.BatchInput decider) implements Route {
        @Override
        public void execute(IncomingEvent event) {
            decider.decide(event.delivery(), event.event(), event.span(), new Settling(event, new AtomicBoolean()));
        }

        /** The callback to the decider has no dry run, so a forecast skips the dead letters of sagas. */
        @Override
        public boolean isTransactional() {
            return false;
        }

        @Override
        public Executor dryRunThreads() {
            return Runnable::run;
        }

        @Override
        public Optional<String> dryRun(IncomingEvent event, Connection transaction) {
            return Optional.empty();
        }
    }

    private record Settling(IncomingEvent event, AtomicBoolean isSettled) implements Routed {
        @Override
        public String handler() {
            return String.valueOf(event.route().recipient().name());
        }

        @Override
        public UUID inboxId() {
            return event.inboxId();
        }

        @Override
        public void finish() {
            settle(Outcome.Done.HANDLED);
        }

        @Override
        public void fail(Failure failure, @Nullable Throwable cause) {
            settle(new Outcome.Failed(String.valueOf(failure.reason()), cause, failure.retries(), false));
        }

        private void settle(Outcome outcome) {
            if (isSettled.compareAndSet(false, true)) {
                event.settle(outcome);
            }
        }
    }
}
