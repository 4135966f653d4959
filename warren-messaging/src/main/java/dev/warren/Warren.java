package dev.warren;

import dev.warren.messaging.Messaging;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.events.Traces;
import io.opentelemetry.api.trace.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * Events between services, with nothing lost and nothing done twice, on the PostgreSQL that a service has already and any RabbitMQ:
 *
 * {@snippet :
 * Warren warren = Warren.service("shop")
 *         .database(dataSource)
 *         .broker("amqp://guest:guest@localhost")
 *         .publishes(OrderPlaced.class)
 *         .on(ParcelSent.class, (sent, transaction) -> markAsSent(transaction.connection(), sent.order()))
 *         .start();
 *
 * insertOrder(connection, order); // in a transaction of your own, whoever manages it
 * warren.publish(connection, new OrderPlaced(order.id(), order.item()));
 * connection.commit();
 * }
 *
 * What is published goes out if the transaction is committed, and only then. What is consumed is handled once, in one transaction with all that its
 * handler stores and publishes. Thread-safe.
 */
public final class Warren implements AutoCloseable {

    private final Messaging messaging;
    private final Publisher publisher;
    private final Handlers handling;
    private final Repeats repeats;

    Warren(Messaging messaging, Publisher publisher, Handlers handling, Repeats repeats) {
        this.messaging = messaging;
        this.publisher = publisher;
        this.handling = handling;
        this.repeats = repeats;
    }

    /** What becomes of an event; may store, ask and publish, and what it throws has the event tried again later, alone. */
    @FunctionalInterface
    public interface Handler<E> {

        /**
         * Called on one thread, event by event: whatever takes long holds up the next. To have an event put aside at once, and not tried again,
         * throw a {@link dev.warren.messaging.ContradictionException} with the reason.
         */
        void handle(E event, Transaction transaction) throws SQLException;
    }

    /** In which an event is handled: it is committed together with the event's being handled, or not at all. */
    public interface Transaction {

        /** To store with; neither to be committed nor to be closed. */
        Connection connection();

        /** Publishes an event because of this one. */
        void publish(Object event) throws SQLException;

        /** Publishes an event because of this one, but later; see {@link Warren#publishAt}. */
        UUID publishAt(Instant due, Object event) throws SQLException;
    }

    /** @param name of the service, the same for all its instances: its queue is called so */
    public static WarrenBuilder service(String name) {
        return new WarrenBuilder(name);
    }

    /**
     * Publishes an event with whatever else the transaction changes: it goes out soon after the commit, and never after a rollback. In the transaction
     * of a handler it is published because of the event that is handled.
     *
     * @param transaction on the service's database, for the caller to commit
     * @throws IllegalStateException if the connection commits by itself
     * @throws IllegalArgumentException if the service does not publish such events
     */
    public void publish(Connection transaction, Object event) throws SQLException {
        var handler = handling.handling(transaction);
        if (handler != null) {
            handler.publish(event);
        } else {
            var step = Traces.next(Span.current().getSpanContext());
            publisher.follow(publisher.store(transaction, event, null, step));
        }
    }

    /**
     * Publishes an event later, if the transaction is committed: it waits in the database, and goes out within a second or two after it is due, whichever
     * instance of the service runs then.
     *
     * @return what {@link #cancel} takes
     */
    public UUID publishAt(Instant due, Connection transaction, Object event) throws SQLException {
        var handler = handling.handling(transaction);
        return handler != null
                ? handler.publishAt(due, event)
                : publisher.storeUntil(
                        due,
                        transaction,
                        publisher.newId(),
                        event,
                        null,
                        Traces.next(Span.current().getSpanContext()));
    }

    /**
     * Takes back what was to be published later, if the transaction is committed.
     *
     * @param later what {@link #publishAt} has returned
     * @return false if it was due already, or taken back before
     */
    public boolean cancel(Connection transaction, UUID later) throws SQLException {
        return publisher.cancel(transaction, later);
    }

    /** Events that could not be handled: why, and the way back. */
    public DeadLetters deadLetters() {
        return messaging.deadLetters().orElseThrow();
    }

    /** Each part of the service by its name; {@code up} and {@code yes} are good, anything else says what is wrong. */
    public Map<String, Object> condition() {
        return messaging.condition();
    }

    /** Whether the service should be asked: not without its database, but without the broker, for which events wait. */
    public boolean isReady() {
        return messaging.isReady();
    }

    /** Takes no more events, finishes those that were taken, and publishes what was published. */
    @Override
    public void close() throws InterruptedException {
        repeats.close();
        publisher.close();
        messaging.close();
    }
}
