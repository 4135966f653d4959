package com.example.stock;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;

import com.example.stock.Articles.Article;
import com.example.stock.Events.ApprovalGranted;
import com.example.stock.Events.ApprovalRefused;
import com.example.stock.Events.ApprovalRequested;
import com.example.stock.Events.Cancellation;
import com.example.stock.Events.Item;
import com.example.stock.Events.NotShipped;
import com.example.stock.Events.OrderFulfilled;
import com.example.stock.Reservations.Reservation;
import com.example.stock.Reservations.State;
import dev.warren.WarrenBuilder;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.annotation.Value;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handles the events of an order, which can be repeated and arrive in any order. Each listener is one transaction. */
@Singleton
class Approver implements WarrenCustomizer {

    private final Articles articles;
    private final Reservations reservations;
    private final WarrenTemplate warren;
    private final String name;

    Approver(
            Articles articles,
            Reservations reservations,
            WarrenTemplate warren,
            @Value("${micronaut.application.name}") String name) {
        this.articles = articles;
        this.reservations = reservations;
        this.warren = warren;
        this.name = name;
    }

    @Override
    public void customize(WarrenBuilder service) {
        service.publishes(ApprovalGranted.class, ApprovalRefused.class).saga(ShippingCheck.definition());
    }

    @WarrenListener
    void answer(ApprovalRequested request) throws SQLException {
        Reservation order = reservations.lock(request.orderId());
        String refusal = order.answered() ? order.refusal() : decide(order, request.items());
        warren.publish(refusal == null
                ? new ApprovalGranted(order.id(), name)
                : new ApprovalRefused(order.id(), name, refusal));
    }

    /** Reserves all items or none. Returns the code of the refusal, or null for a grant. */
    private @Nullable String decide(Reservation order, List<Item> items) throws SQLException {
        // An order can list an article twice.
        Map<String, Long> wanted = items.stream().collect(groupingBy(Item::sku, summingLong(Item::quantity)));
        List<Article> known = articles.lock(wanted.keySet());
        for (Article article : known) {
            reservations.addItem(order, article.sku(), wanted.get(article.sku()));
        }
        String refusal = order.refusal() != null ? order.refusal() : shortage(wanted, known);
        reservations.saveAnswer(order, refusal);
        if (order.state() == State.SHIPPED) {
            // The shop does not wait for an approver that is not listed, so the fulfillment can come first.
            reservations.move(order.id(), State.RELEASED, State.SHIPPED);
        } else if (refusal == null) {
            reservations.move(order.id(), order.state(), State.RESERVED);
        }
        return refusal;
    }

    private static @Nullable String shortage(Map<String, Long> wanted, List<Article> known) {
        if (known.size() < wanted.size()) {
            return "unknown-article";
        }
        return known.stream().anyMatch(it -> it.available() < wanted.get(it.sku())) ? "out-of-stock" : null;
    }

    @WarrenListener
    void ship(OrderFulfilled event) throws SQLException {
        Reservation order = reservations.lock(event.orderId());
        reservations.move(order.id(), order.state(), State.SHIPPED);
    }

    /** Only staff can cancel a fulfilled order, and their cancellation can overtake the fulfillment. */
    @WarrenListener
    void cancel(Cancellation event) throws SQLException {
        reservations.cancel(reservations.lock(event.orderId()), event.byStaff() ? State.HELD : State.RELEASED);
    }

    @WarrenListener
    void release(NotShipped event) throws SQLException {
        reservations.cancel(reservations.lock(event.orderId()), State.RELEASED);
    }
}
