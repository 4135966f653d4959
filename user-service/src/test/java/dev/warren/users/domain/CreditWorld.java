package dev.warren.users.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderId;
import dev.warren.events.UserEvent.CreditEvent;
import dev.warren.events.UserEvent.CreditReserved;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.PublishedEvent;
import dev.warren.users.Fixtures;
import dev.warren.users.domain.Reservation.Reserved;
import dev.warren.users.domain.Reservation.Tombstone;
import dev.warren.users.domain.UserInput.OrderConfirmed;
import dev.warren.users.domain.UserInput.OrderPlaced;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.joda.money.Money;

/** One user's account and everything that was said about the credit of the user's orders, repetitions included. */
final class CreditWorld {

    private final CreditDecider decider = new CreditDecider();
    private final Map<OrderId, List<PublishedEvent>> said = new HashMap<>();
    private Account account;
    private Instant now = Fixtures.START;

    void happens(UserInput input) {
        now = now.plusSeconds(1);
        if (input instanceof OrderConfirmed order
                && (account == null || account.reservation(order.orderId()) == null)) {
            // The order had its answer before a restore, which has lost the reservation.
            hear(new PublishedEvent(new CreditReserved(order.orderId(), order.userId(), order.total()), 1, now));
        }
        switch (decider.decide(account, input, now)) {
            case Decided<Account, Void> decided -> {
                account = decided.state();
                decided.published().forEach(this::hear);
            }
            case Ignored<Account, Void> ignored
            when input instanceof OrderConfirmed order ->
                assertThat(account.reservation(order.orderId())).isNotInstanceOf(Reserved.class);
            case Ignored<Account, Void> ignored ->
                assertThat(account.reservation(((OrderPlaced) input).orderId())).isInstanceOf(Tombstone.class);
            case Contradiction<Account, Void> it -> throw new AssertionError(it.reason());
        }
    }

    private void hear(PublishedEvent event) {
        if (event.event() instanceof CreditEvent credit) {
            said.computeIfAbsent(credit.orderId(), order -> new ArrayList<>()).add(event);
        }
    }

    /** Empty before the user has registered. */
    Optional<Money> reserved() {
        return Optional.ofNullable(account)
                .map(Account::user)
                .map(user -> user.credit().reserved());
    }

    List<Money> liveReservations() {
        return account.reservations().values().stream()
                .filter(Reserved.class::isInstance)
                .map(it -> ((Reserved) it).amount())
                .toList();
    }

    Reservation reservation(OrderId order) {
        return account.reservation(order);
    }

    CreditEvent lastSaid(OrderId order) {
        return (CreditEvent) said.get(order).getLast().event();
    }

    /** By order. */
    Collection<List<PublishedEvent>> said() {
        return said.values();
    }
}
