package dev.warren.users.domain;

import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderId;
import dev.warren.events.UserEvent.CreditEvent;
import dev.warren.events.UserEvent.CreditRefused;
import dev.warren.events.UserEvent.CreditReleased;
import dev.warren.events.UserEvent.CreditReserved;
import dev.warren.events.UserId;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/** What was decided about the credit of one order. Kept for good, so that it outlives every redelivery. */
public sealed interface Reservation {

    OrderId orderId();

    UserId userId();

    Answer answer();

    /** The answer's event. */
    CreditEvent event();

    /** Whether the order can be one of this total, as far as is remembered. */
    default boolean isAbout(Money total) {
        return switch (this) {
            case Reserved it -> it.amount().equals(total);
            case Waived it -> it.amount().equals(total);
            case Paid it -> it.amount().equals(total);
            case Refused it -> true;
            case Released it -> it.amount().equals(total) || it.amount().equals(Money.zero(total.getCurrencyUnit()));
            case Tombstone it -> it.currency().equals(total.getCurrencyUnit());
        };
    }

    /** The amount is part of the user's reserved credit until the order is confirmed or cancelled. */
    record Reserved(OrderId orderId, UserId userId, Money amount, Answer answer) implements Reservation {
        @Override
        public CreditReserved event() {
            return new CreditReserved(orderId, userId, amount);
        }
    }

    /** Accepted while no limit applied, so the amount is not part of the user's reserved credit. */
    record Waived(OrderId orderId, UserId userId, Money amount, Answer answer) implements Reservation {
        @Override
        public CreditReserved event() {
            return new CreditReserved(orderId, userId, amount, true);
        }
    }

    /**
     * The order is paid or free, so the amount is not part of the user's reserved credit. The upgrade to data format 14
     * has also put every reservation of that time into this state, because it could not tell which were paid.
     *
     * @param amount zero for a free order, whose answer is never published
     */
    record Paid(OrderId orderId, UserId userId, Money amount, Answer answer) implements Reservation {
        @Override
        public CreditReserved event() {
            return new CreditReserved(orderId, userId, amount);
        }
    }

    record Refused(OrderId orderId, UserId userId, CreditRefusal reason, Answer answer) implements Reservation {
        @Override
        public CreditRefused event() {
            return new CreditRefused(orderId, userId, reason);
        }
    }

    /** @param amount zero if the credit had been refused or waived, or the order was paid */
    record Released(OrderId orderId, UserId userId, Money amount, Answer answer) implements Reservation {
        @Override
        public CreditReleased event() {
            return new CreditReleased(orderId, userId, amount);
        }
    }

    /** Cancelled before it was placed, as it was heard here: nothing will be reserved. */
    record Tombstone(OrderId orderId, UserId userId, CurrencyUnit currency, Answer answer) implements Reservation {
        @Override
        public CreditReleased event() {
            return new CreditReleased(orderId, userId, Money.zero(currency));
        }
    }
}
