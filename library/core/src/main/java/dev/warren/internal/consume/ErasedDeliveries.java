package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.CauseTimes;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Privacy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.UUID;

/**
 * Keeps the events that an erasure has overtaken from their handlers. Each is checked when its turn has come, so it does
 * not matter where it has waited. Stateless; the caller owns the transaction.
 */
public record ErasedDeliveries(Privacy privacy) {

    public static final ErasedDeliveries NONE = new ErasedDeliveries(Privacy.NONE);

    /** Costs a query only if an erasure can delete events of this type. */
    public boolean includes(Connection transaction, IncomingEvent incoming) throws SQLException {
        ReceivedEvent event = incoming.event();
        if (!privacy.mayErase(event.type())) {
            return false;
        }
        Delivery delivery = incoming.delivery();
        return new Erasures(privacy)
                .hasOvertaken(
                        transaction,
                        sentBy(event, delivery.properties()),
                        event.type(),
                        WireProperties.write(delivery.properties()),
                        delivery.body());
    }

    /** Call it in the transaction that adds the event to the inbox. */
    public void audit(Connection transaction, IncomingEvent incoming, Instant now) throws SQLException {
        new Erasures(privacy).audit(transaction, incoming.event().id().toString(), now);
    }

    /**
     * Returns the latest time at which the event can have been sent, because one that follows an erasure may be its
     * clean-up. It is never older than its cause, even if the clock of its publisher is behind.
     */
    static Instant sentBy(ReceivedEvent event, BasicProperties properties) {
        Instant published = publishedBy(event);
        Instant failed = firstFailedAt(properties);
        Instant sent = failed.isBefore(published) ? failed : published;
        Instant caused = CauseTimes.latest(properties);
        return caused.isAfter(sent) ? caused : sent;
    }

    private static Instant timeOf(UUID id) {
        return Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16);
    }

    /** A delayed event states when it was due. */
    private static Instant publishedBy(ReceivedEvent event) {
        UUID id = event.id();
        Instant stated = event.at();
        if (id.version() == 7) {
            Instant created = timeOf(id);
            return stated == null || created.isAfter(stated) ? created : stated;
        }
        if (stated == null) {
            return Instant.MAX;
        }
        // AMQP's timestamp has whole seconds.
        return stated.getNano() == 0 ? stated.plusSeconds(1) : stated;
    }

    private static Instant firstFailedAt(BasicProperties properties) {
        String time = Headers.text(properties, FailedMessages.FIRST_FAILED_AT);
        try {
            return time == null ? Instant.MAX : Instant.parse(time);
        } catch (DateTimeParseException notATime) {
            return Instant.MAX;
        }
    }
}
