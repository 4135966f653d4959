package com.example.stock;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static java.util.stream.Collectors.toMap;

import com.example.stock.Articles.Article;
import com.example.stock.Events.ApprovalGranted;
import com.example.stock.Events.ApprovalRefused;
import com.example.stock.Events.ApprovalRequested;
import com.example.stock.Events.Cancellation;
import com.example.stock.Events.Item;
import com.example.stock.Events.NotShipped;
import com.example.stock.Events.OrderFulfilled;
import com.example.stock.Events.RecheckDue;
import com.example.stock.Events.UnitsChanged;
import com.example.stock.Reservations.Refusal;
import com.example.stock.Reservations.Reservation;
import com.example.stock.Reservations.State;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.MessageMetadata;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.annotation.Value;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the events of an order, which can be repeated and arrive in any order. Each listener runs in a transaction. */
@Singleton
class Approver implements WarrenCustomizer {

    private static final Logger log = LoggerFactory.getLogger(Approver.class);

    private final Articles articles;
    private final Reservations reservations;
    private final WarrenTemplate warren;
    private final String name;
    private final Duration recheckDelay;

    Approver(
            Articles articles,
            Reservations reservations,
            WarrenTemplate warren,
            @Value("${micronaut.application.name}") String name,
            @Value("${stock.recheck-delay:2s}") Duration recheckDelay) {
        this.articles = articles;
        this.reservations = reservations;
        this.warren = warren;
        this.name = name;
        this.recheckDelay = recheckDelay;
    }

    @Override
    public void customize(WarrenBuilder service) {
        service.publishes(ApprovalGranted.class, ApprovalRefused.class, RecheckDue.class);
        // A database of an earlier version of this service still has that saga.
        service.removedSaga("shipping");
    }

    /** Requests that have piled up share a transaction, so the shop also gets their answers together. */
    @WarrenListener(batchSize = 100)
    void request(ApprovalRequested event) throws SQLException {
        answer(event.orderId(), event.items(), true);
    }

    @WarrenListener
    void recheck(RecheckDue event) throws SQLException {
        answer(event.orderId(), event.items(), false);
    }

    private void answer(UUID id, List<Item> items, boolean mayWait) throws SQLException {
        Reservation order = reservations.lock(id);
        Refusal refusal = order.refusal();
        if (!order.answered()) {
            // An order can list an article twice.
            Map<String, Long> wanted =
                    items.stream().collect(groupingBy(Item::sku, LinkedHashMap::new, summingLong(Item::quantity)));
            Map<String, Article> known = articles.lock(wanted.keySet()).stream().collect(toMap(Article::sku, it -> it));
            List<String> unknown = wanted.keySet().stream()
                    .filter(sku -> !known.containsKey(sku))
                    .toList();
            List<Article> tracked = wanted.keySet().stream()
                    .map(known::get)
                    .filter(it -> it != null && it.tracked())
                    .toList();
            if (mayWait && refusal == null && unknown.isEmpty() && lacksOnlyReservedUnits(wanted, tracked)) {
                // The reminder joins the end of the queue, behind any cancellation that releases those units.
                warren.publishAt(Instant.now().plus(recheckDelay), new RecheckDue(id, items));
                return;
            }
            refusal = refusal != null ? refusal : shortage(id, wanted, unknown, tracked);
            var counted = tracked.stream().collect(toMap(Article::sku, it -> wanted.get(it.sku())));
            reservations.answer(order, counted, refusal);
        }
        warren.publish(
                refusal == null
                        ? new ApprovalGranted(id, name)
                        : new ApprovalRefused(id, name, refusal.code(), refusal.sku()));
    }

    private static boolean lacksOnlyReservedUnits(Map<String, Long> wanted, List<Article> tracked) {
        return tracked.stream().allMatch(it -> it.onHand() >= wanted.get(it.sku()))
                && tracked.stream().anyMatch(it -> it.available() < wanted.get(it.sku()));
    }

    /** Returns the refusal, which names the order's first such article, or null for a grant. */
    private static @Nullable Refusal shortage(
            UUID order, Map<String, Long> wanted, List<String> unknown, List<Article> tracked) {
        if (!unknown.isEmpty()) {
            log.info("Order {} lists the unknown articles {}", order, unknown);
            return new Refusal("unknown-article", unknown.getFirst());
        }
        var lacking = tracked.stream()
                .filter(it -> it.available() < wanted.get(it.sku()))
                .toList();
        lacking.forEach(it -> log.info(
                "Order {} needs {} of {}, but {} are available",
                order,
                wanted.get(it.sku()),
                it.sku(),
                it.available()));
        return lacking.isEmpty()
                ? null
                : new Refusal("out-of-stock", lacking.getFirst().sku());
    }

    /** Each event has the numbers of the whole order, so it does not matter which ones came before it. */
    @WarrenListener
    void count(UnitsChanged event) throws SQLException {
        reservations.follow(reservations.lock(event.orderId()), event.units());
    }

    @WarrenListener
    void ship(OrderFulfilled event) throws SQLException {
        reservations.move(reservations.follow(reservations.lock(event.orderId()), event.units()), State.SHIPPED);
    }

    @WarrenListener
    void cancel(Cancellation event, MessageMetadata message) throws SQLException {
        Reservation order = reservations.follow(reservations.lock(event.orderId()), event.units());
        reservations.cancel(order, event.units() == null ? stateAfter(event, message) : State.RELEASED);
    }

    /** Only staff can cancel a fulfilled order, and their cancellation can overtake the fulfillment. */
    private static State stateAfter(Cancellation event, MessageMetadata message) {
        return switch (message.headers().getOrDefault("order-fulfilled", "")) {
            case "true" -> State.SHIPPED;
            case "false" -> State.RELEASED;
            default -> event.byStaff() ? State.HELD : State.RELEASED;
        };
    }

    @WarrenListener
    void release(NotShipped event) throws SQLException {
        reservations.cancel(reservations.lock(event.orderId()), State.RELEASED);
    }
}
