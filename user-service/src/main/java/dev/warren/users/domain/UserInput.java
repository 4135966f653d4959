package dev.warren.users.domain;

import dev.warren.edge.caching.IfMatch;
import dev.warren.edge.idempotency.IdempotencyKey;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import java.util.Set;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Everything that can happen to an account. */
public sealed interface UserInput {

    UserId userId();

    /**
     * Opens an account under a new id.
     *
     * @param creditLimit null for no limit
     * @param idempotencyKey under which the same may be asked again, or null
     */
    record RegisterUser(
            UserId userId,
            Profile profile,
            @Nullable Money creditLimit,
            @Nullable IdempotencyKey idempotencyKey) implements UserInput {

        public RegisterUser(UserId userId, Profile profile, @Nullable Money creditLimit) {
            this(userId, profile, creditLimit, null);
        }

        /** Holds personal data, which its text form leaves out. */
        @Override
        public String toString() {
            return "RegisterUser[" + userId + "]";
        }
    }

    /** A change that is requested over HTTP. It has no effect on an unknown or erased user. */
    sealed interface ChangeUser extends UserInput {

        /** The versions that the caller has seen. The change is refused if the user has another one. */
        IfMatch ifMatch();
    }

    /** @param name the new one, or null to keep the old; so with {@code email} */
    record ChangeProfile(
            UserId userId, @Nullable String name, @Nullable String email, IfMatch ifMatch) implements ChangeUser {

        /** Holds personal data, which its text form leaves out. */
        @Override
        public String toString() {
            return "ChangeProfile[" + userId + "]";
        }
    }

    /** @param creditLimit null to remove the limit */
    record ChangeCreditLimit(UserId userId, @Nullable Money creditLimit, IfMatch ifMatch) implements ChangeUser {}

    /**
     * Their personal data goes; the account stays, so that its books still balance.
     *
     * @param checkedOrders the user's newest orders before the check for open ones. The command has no effect if the
     *     account has another order, or one is being placed. Null to erase in any case
     */
    record EraseUser(
            UserId userId, IfMatch ifMatch, @Nullable Set<OrderId> checkedOrders) implements ChangeUser {

        public EraseUser(UserId userId, IfMatch ifMatch) {
            this(userId, ifMatch, null);
        }
    }

    /** Something happened to an order of the user. */
    sealed interface OrderInput extends UserInput {
        OrderId orderId();

        Money total();
    }

    record OrderPlaced(OrderId orderId, UserId userId, Money total) implements OrderInput {}

    record OrderConfirmed(OrderId orderId, UserId userId, Money total) implements OrderInput {}

    record OrderCancelled(OrderId orderId, UserId userId, Money total) implements OrderInput {}
}
