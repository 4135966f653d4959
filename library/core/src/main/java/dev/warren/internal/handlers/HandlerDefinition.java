package dev.warren.internal.handlers;

import dev.warren.internal.amqp.BrokerNames;
import dev.warren.internal.consume.ErasedDeliveries;
import dev.warren.internal.consume.Limits;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Transactions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One handler of one event type.
 *
 * @param givenName null for the unnamed handler of its type, which shares the service's inbox ids
 * @param ordered whether events about one subject are handled in order
 * @param timeout null for {@code messaging.handlers.timeout}
 * @param transactions null for the service's
 * @param sources the existing queues that are reserved for it, sorted; if there are any, it gets no other messages
 */
public record HandlerDefinition(
        @Nullable String givenName,
        String type,
        boolean ordered,
        Execution execution,
        Retries retries,
        @Nullable Duration timeout,
        Body body,
        @Nullable Transactions transactions,
        Limits limits,
        List<String> sources) {

    /** The application's code, which {@code HandlerBody} calls. */
    public interface Body {
        void call(Invocation invocation) throws Exception;

        /** Does only what Warren adds to a call, for an event that counts as handled after a rollback. */
        default void skip(Invocation invocation) throws Exception {}

        /** Returns the events for which it must not be called. */
        default ErasedDeliveries erased() {
            return ErasedDeliveries.NONE;
        }
    }

    /**
     * How the handler is run; the same for all event types of a named handler.
     *
     * @param concurrency the number of its own threads, or 0 if it shares the default thread
     */
    public record Execution(boolean transactional, int concurrency, int batchSize, Duration batchTime) {}

    /** Identifies it in logs, metrics and health. */
    public String name() {
        return givenName == null ? type : givenName;
    }

    public boolean hasOwnQueue() {
        return givenName != null || execution.concurrency() > 0;
    }

    public String queue(Participant service) {
        if (sources.isEmpty()) {
            return hasOwnQueue() ? service.handlerQueue(name()) : service.queue();
        }
        // Named after the sources, so that a retry returns to the instances that consume the same ones.
        String joined = String.join("+", sources);
        String queue = service.name() + ".queue." + joined + ".events";
        return BrokerNames.fits(queue)
                ? queue
                : service.name() + ".queue." + UUID.nameUUIDFromBytes(joined.getBytes(StandardCharsets.UTF_8))
                        + ".events";
    }

    Recipient recipient(Participant service) {
        return new Recipient(service, givenName);
    }
}
