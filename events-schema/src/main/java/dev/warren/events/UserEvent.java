package dev.warren.events;

import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The events that user-service publishes.
 *
 * @since 0.1.0
 */
public sealed interface UserEvent extends Event {

    UserId userId();

    @Override
    default UUID subject() {
        return userId().value();
    }

    @Override
    default Optional<OrderId> order() {
        return Optional.empty();
    }

    /** A user registered. The event contains personal data, which {@code toString()} omits. */
    record UserRegistered(UserId userId, String name, String email) implements UserEvent {
        public UserRegistered {
            Checks.present("userId", userId);
            Checks.name("name", name);
            Checks.email("email", email);
        }

        @Override
        public String toString() {
            return "UserRegistered[userId=" + userId + "]";
        }
    }

    /**
     * A user's name or email address changed. The event always carries both current values. They are personal data,
     * which {@code toString()} omits.
     */
    record UserUpdated(UserId userId, String name, String email) implements UserEvent {
        public UserUpdated {
            Checks.present("userId", userId);
            Checks.name("name", name);
            Checks.email("email", email);
        }

        @Override
        public String toString() {
            return "UserUpdated[userId=" + userId + "]";
        }
    }

    /**
     * The user's credit limit was set, changed or removed.
     *
     * @param creditLimit the maximum total of the user's unpaid orders; zero if the user has no limit
     * @param unlimited true if the user has no limit; otherwise null
     */
    record CreditLimitChanged(
            UserId userId, Money creditLimit, @Nullable Boolean unlimited) implements UserEvent {
        public CreditLimitChanged {
            Checks.present("userId", userId);
            Checks.notNegative("creditLimit", creditLimit);
        }

        public CreditLimitChanged(UserId userId, Money creditLimit) {
            this(userId, creditLimit, null);
        }
    }

    /** The user's personal data was erased. Every consumer that stores a copy must delete it. */
    record UserErased(UserId userId) implements UserEvent {
        public UserErased {
            Checks.present("userId", userId);
        }
    }

    /** An event about the credit for one order. Its subject is the order, not the user. */
    sealed interface CreditEvent extends UserEvent {

        OrderId orderId();

        @Override
        default UUID subject() {
            return orderId().value();
        }

        @Override
        default Optional<OrderId> order() {
            return Optional.of(orderId());
        }
    }

    /**
     * Credit was reserved for the order's total, until the order is confirmed or cancelled.
     *
     * @param waived true if the user has no limit or the shop runs without credit limits, so that the order proceeds
     *     and nothing counts against a limit; otherwise null
     */
    record CreditReserved(
            OrderId orderId,
            UserId userId,
            Money amount,
            @Nullable Boolean waived) implements CreditEvent {
        public CreditReserved {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
        }

        public CreditReserved(OrderId orderId, UserId userId, Money amount) {
            this(orderId, userId, amount, null);
        }
    }

    /** The credit for a cancelled order was released. The amount is zero if the order held none, as after its payment. */
    record CreditReleased(OrderId orderId, UserId userId, Money amount) implements CreditEvent {
        public CreditReleased {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.notNegative("amount", amount);
        }
    }

    /** No credit was reserved, so the order will be cancelled. */
    record CreditRefused(OrderId orderId, UserId userId, CreditRefusal reason) implements CreditEvent {
        public CreditRefused {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.present("reason", reason);
        }
    }
}
