package dev.warren.users.domain;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A user and the reservations of the orders in question.
 *
 * @param user null if nobody has registered under this id
 * @param reservations of those orders only that the inputs at hand are about; without an entry nothing was decided yet
 * @param registration with which the account was opened; null if it had no idempotency key, and if no input at hand has it
 * @param addressUsedAt when an order last stored or reused one of the user's addresses; loaded only for an erasure
 */
public record Account(
        UserId userId,
        @Nullable User user,
        Map<OrderId, Reservation> reservations,
        @Nullable Registration registration,
        @Nullable Instant addressUsedAt) {

    public Account {
        reservations = Map.copyOf(reservations);
    }

    public Account(UserId userId, @Nullable User user, Map<OrderId, Reservation> reservations) {
        this(userId, user, reservations, null, null);
    }

    public static Account ofNobody(UserId userId) {
        return new Account(userId, null, Map.of());
    }

    /** Null if nothing was decided about the order yet. */
    @Nullable
    Reservation reservation(OrderId orderId) {
        return reservations.get(orderId);
    }

    public Account with(User user) {
        return new Account(userId, user, reservations, registration, addressUsedAt);
    }

    public Account with(Registration registration) {
        return new Account(userId, user, reservations, registration, addressUsedAt);
    }

    public Account with(Reservation reservation) {
        var more = new HashMap<>(reservations);
        more.put(reservation.orderId(), reservation);
        return new Account(userId, user, more, registration, addressUsedAt);
    }

    public Account withAddressUsedAt(Instant time) {
        return new Account(userId, user, reservations, registration, time);
    }
}
