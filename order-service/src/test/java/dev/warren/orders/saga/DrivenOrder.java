package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderLine;
import dev.warren.events.Provider;
import dev.warren.events.ShopEvents;
import dev.warren.events.Tracking;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** One order that a test takes through the saga, with the events that it has published. */
final class DrivenOrder {

    final List<PublishedEvent> published = new ArrayList<>();
    Order state;

    private final OrderSaga saga = new OrderSaga(Fixtures.DEADLINES);
    private Instant now;

    DrivenOrder(Order state) {
        this.state = state;
        this.now = state.progress().updatedAt();
    }

    static DrivenOrder confirmed(List<OrderLine> lines) {
        return new DrivenOrder(new Order.Confirmed(Fixtures.aPurchaseOf(lines), Fixtures.after(3)));
    }

    static Units line(int number, int quantity) {
        return new Units(number, null, quantity);
    }

    static Units sku(String sku, int quantity) {
        return new Units(null, sku, quantity);
    }

    long version() {
        return state.progress().sequence();
    }

    /** Returns the names of the published events, {@code ignored}, or the reason for the rejection. */
    String submit(OrderInput input) {
        now = now.plusSeconds(1);
        return switch (saga.decide(state, input, now)) {
            case Ignored<Order, Void> it -> "ignored";
            case Contradiction<Order, Void> it -> it.reason();
            case Decided<Order, Void> it -> {
                state = it.state();
                published.addAll(it.published());
                yield it.published().stream().map(DrivenOrder::name).collect(Collectors.joining(" "));
            }
        };
    }

    private static String name(PublishedEvent published) {
        Object event = published.event();
        assertThat(ShopEvents.read(ShopEvents.typeOf(event).name(), ShopEvents.write(event)))
                .isEqualTo(event);
        return event.getClass().getSimpleName();
    }

    /** Returns a command with a new key and the present version, as {@link #aReturn} does. */
    Ship aShipment(Units... items) {
        return new Ship(ORDER, List.of(items), Tracking.NONE, Submission.of("key-" + version(), version()));
    }

    ReturnItems aReturn(Boolean shipped, boolean restock, Units... items) {
        return new ReturnItems(
                ORDER,
                List.of(items),
                restock,
                shipped,
                null,
                new ReturnTerms(Provider.STRIPE, true, null),
                Submission.of("key-" + version(), version()).by("sam"));
    }

    String ship(Units... items) {
        return submit(aShipment(items));
    }

    String takeBack(Boolean shipped, boolean restock, Units... items) {
        return submit(aReturn(shipped, restock, items));
    }

    <E> List<E> all(Class<E> type) {
        return published.stream()
                .map(PublishedEvent::event)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    <E> E last(Class<E> type) {
        return all(type).getLast();
    }
}
