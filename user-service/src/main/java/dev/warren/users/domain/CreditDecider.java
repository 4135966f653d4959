package dev.warren.users.domain;

import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderEvent;
import dev.warren.events.UserId;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.users.domain.Reservation.Paid;
import dev.warren.users.domain.Reservation.Refused;
import dev.warren.users.domain.Reservation.Released;
import dev.warren.users.domain.Reservation.Reserved;
import dev.warren.users.domain.Reservation.Tombstone;
import dev.warren.users.domain.Reservation.Waived;
import dev.warren.users.domain.UserInput.ChangeUser;
import dev.warren.users.domain.UserInput.OrderCancelled;
import dev.warren.users.domain.UserInput.OrderConfirmed;
import dev.warren.users.domain.UserInput.OrderInput;
import dev.warren.users.domain.UserInput.OrderPlaced;
import dev.warren.users.domain.UserInput.RegisterUser;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The credit table: one row per reservation and input. A confirmation frees the order's credit without an event. Every
 * cancellation is answered by a release, of zero if the order holds nothing, because order-service waits for it.
 */
public final class CreditDecider implements Decider<UserId, Account, UserInput, Void> {

    /** The events that user-service subscribes to. {@link #toInput} converts each of them. */
    public static final List<Class<?>> CONSUMED =
            List.of(OrderEvent.OrderPlaced.class, OrderEvent.OrderConfirmed.class, OrderEvent.OrderCancelled.class);

    private final CreditSettings settings;

    /** With credit limits. */
    public CreditDecider() {
        this(new CreditSettings(true));
    }

    public CreditDecider(CreditSettings settings) {
        this.settings = settings;
    }

    @Override
    public UserInput toInput(Object event, long sequence) {
        return switch (event) {
            case OrderEvent.OrderPlaced it -> new OrderPlaced(it.orderId(), it.userId(), it.total());
            case OrderEvent.OrderConfirmed it -> new OrderConfirmed(it.orderId(), it.userId(), it.total());
            case OrderEvent.OrderCancelled it -> new OrderCancelled(it.orderId(), it.userId(), it.total());
            default ->
                throw new IllegalArgumentException(
                        "user-service does not consume " + event.getClass().getSimpleName()
                                + "; it consumes only OrderPlaced, OrderConfirmed and OrderCancelled");
        };
    }

    @Override
    public UserId key(UserInput input) {
        return input.userId();
    }

    @Override
    public Decision<Account, Void> decide(@Nullable Account state, UserInput input, Instant now) {
        var account = state == null ? Account.ofNobody(input.userId()) : state;
        return switch (input) {
            case RegisterUser command -> UserChanges.register(account, command, now);
            case ChangeUser command -> UserChanges.change(account, command, now);
            case OrderInput order -> decide(account, account.reservation(order.orderId()), order, now);
        };
    }

    private Decision<Account, Void> decide(
            Account account, @Nullable Reservation reservation, OrderInput input, Instant now) {
        if (reservation != null && !reservation.userId().equals(input.userId())) {
            return Decision.reject("order %s belongs to user %s but %s names user %s"
                    .formatted(input.orderId(), reservation.userId(), Decision.describe(input), input.userId()));
        }
        if (reservation != null && !reservation.isAbout(input.total())) {
            return Decision.reject(("%s for order %s was rejected: its total is %s, but an earlier event had a"
                            + " different amount or currency")
                    .formatted(Decision.describe(input), input.orderId(), input.total()));
        }
        if (input.total().isZero()) {
            // A free order has no credit check. It is recorded so that it can get notes.
            return reservation == null ? become(account.with(paid(input, Answer.first(now)))) : Decision.ignore();
        }
        return switch (reservation) {
            case null ->
                switch (input) {
                    case OrderPlaced order -> reserve(account, order, now);
                    // A restore has lost the reservation. The replayed OrderPlaced must not reserve again.
                    case OrderConfirmed order -> become(account.with(paid(order, Answer.first(now))));
                    case OrderCancelled order -> say(account, tombstone(order, now));
                };
            case Reserved it ->
                switch (input) {
                    case OrderPlaced again -> say(account, it);
                    case OrderConfirmed order ->
                        release(account, it, next -> become(next.with(paid(order, it.answer()))));
                    case OrderCancelled order ->
                        release(account, it, next -> say(next, released(it, it.amount(), now)));
                };
            case Paid it ->
                switch (input) {
                    case OrderPlaced again -> say(account, it);
                    case OrderConfirmed again -> Decision.ignore();
                    case OrderCancelled order -> say(account, released(it, nothing(order), now));
                };
            case Waived it ->
                switch (input) {
                    case OrderPlaced again -> say(account, it);
                    case OrderConfirmed order -> Decision.ignore();
                    case OrderCancelled order -> say(account, released(it, nothing(order), now));
                };
            case Refused it ->
                switch (input) {
                    case OrderPlaced again -> say(account, it);
                    case OrderConfirmed grantedBeforeRestore -> Decision.ignore();
                    case OrderCancelled order -> say(account, released(it, nothing(order), now));
                };
            case Released it ->
                switch (input) {
                    case OrderPlaced again -> say(account, it);
                    case OrderConfirmed late -> Decision.ignore();
                    case OrderCancelled again -> say(account, it);
                };
            case Tombstone it ->
                switch (input) {
                    case OrderPlaced late -> Decision.ignore();
                    case OrderConfirmed late -> Decision.ignore();
                    case OrderCancelled again -> say(account, it);
                };
        };
    }

    private Decision<Account, Void> reserve(Account account, OrderPlaced order, Instant now) {
        var user = account.user();
        if (user == null || user.isErased()) {
            return refuse(account, order, CreditRefusal.UNKNOWN_USER, now);
        }
        Money available = user.credit().available();
        if (available == null || !settings.creditLimits()) {
            return say(account, new Waived(order.orderId(), order.userId(), order.total(), Answer.first(now)));
        }
        if (!available.isSameCurrency(order.total())) {
            return refuse(account, order, CreditRefusal.CURRENCY_MISMATCH, now);
        }
        if (order.total().isGreaterThan(available)) {
            return refuse(account, order, CreditRefusal.INSUFFICIENT_CREDIT, now);
        }
        var credit = user.credit().reserve(order.total());
        var reserved = new Reserved(order.orderId(), order.userId(), order.total(), Answer.first(now));
        return say(account.with(user.with(credit)), reserved);
    }

    private static Decision<Account, Void> refuse(
            Account account, OrderPlaced order, CreditRefusal reason, Instant now) {
        return say(account, new Refused(order.orderId(), order.userId(), reason, Answer.first(now)));
    }

    private static Decision<Account, Void> release(
            Account account, Reserved it, Function<Account, Decided<Account, Void>> then) {
        var user = account.user();
        if (user == null) {
            return Decision.reject("order %s has a credit reservation for user %s, who is not registered"
                    .formatted(it.orderId(), it.userId()));
        }
        var credit = user.credit().release(it.amount());
        return then.apply(account.with(user.with(credit)));
    }

    private static Paid paid(OrderInput order, Answer answer) {
        return new Paid(order.orderId(), order.userId(), order.total(), answer);
    }

    private static Released released(Reservation it, Money amount, Instant now) {
        return new Released(it.orderId(), it.userId(), amount, it.answer().next(now));
    }

    private static Tombstone tombstone(OrderCancelled order, Instant now) {
        return new Tombstone(order.orderId(), order.userId(), order.total().getCurrencyUnit(), Answer.first(now));
    }

    private static Money nothing(OrderInput order) {
        return Money.zero(order.total().getCurrencyUnit());
    }

    /** Also says it again: what was stored has the sequence and the time with which it was said first. */
    private static Decided<Account, Void> say(Account account, Reservation it) {
        return become(account.with(it))
                .publish(it.event(), it.answer().sequence(), it.answer().at());
    }

    private static Decided<Account, Void> become(Account next) {
        return Decision.become(next);
    }
}
