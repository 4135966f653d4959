package dev.warren.notifications.domain;

import dev.warren.events.Template;
import java.util.Locale;
import java.util.Optional;

/**
 * Which of an order's mails it is.
 *
 * @param step the sequence of the event of a payment or shipment; 0 for the order's confirmation or cancellation
 * @param copy 0, or which one it is of those that support has had sent again
 */
public record Topic(Kind kind, long step, int copy) {
    public static final Topic ORDER_CONFIRMED = new Topic(Kind.ORDER_CONFIRMED, 0, 0);
    public static final Topic ORDER_CANCELLED = new Topic(Kind.ORDER_CANCELLED, 0, 0);
    public static final int MOST_COPIES = 15;

    /** What it tells. New ones go last, eight at most: ids that were given out depend on the order. */
    public enum Kind {
        ORDER_CONFIRMED,
        ORDER_CANCELLED,
        PAYMENT_SETTLING,
        REFUND_SUCCEEDED,
        REFUND_FAILED,
        ORDER_SHIPPED;

        /** The name of its template. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** From the number that tells several of a kind apart. */
    public static Topic of(Kind kind, long serial) {
        return new Topic(kind, serial / (MOST_COPIES + 1), (int) (serial % (MOST_COPIES + 1)));
    }

    public long serial() {
        return step * (MOST_COPIES + 1) + copy;
    }

    public Topic copy(int number) {
        return new Topic(kind, step, number);
    }

    /** As events call it; they tell only of the first mail about an order's end. */
    Optional<Template> published() {
        return serial() == 0 ? Optional.of(Template.valueOf(kind.name())) : Optional.empty();
    }

    @Override
    public String toString() {
        return kind.toString();
    }
}
