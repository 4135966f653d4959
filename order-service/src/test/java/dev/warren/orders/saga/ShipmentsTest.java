package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.USER;
import static dev.warren.orders.Fixtures.goods;
import static dev.warren.orders.saga.DrivenOrder.line;
import static dev.warren.orders.saga.DrivenOrder.sku;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderFulfilled;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.OrderEvent.ShipmentCorrected;
import dev.warren.events.ShippedUnits;
import dev.warren.events.StockUnits;
import dev.warren.events.StockUnits.Article;
import dev.warren.events.Tracking;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CancelOwnOrder;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.Ship;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class ShipmentsTest {

    private static final Tracking DHL = new Tracking("DHL", "0034", "https://example.org/track/0034");

    private final DrivenOrder order = DrivenOrder.confirmed(Fixtures.TAXED_LINES);

    @Test
    void an_order_is_fulfilled_with_its_last_unit() {
        var confirmedAt = order.state.confirmedAt();

        assertThat(order.submit(new Ship(ORDER, List.of(sku("TEA", 2)), DHL, Submission.of("a", 3L))))
                .isEqualTo("OrderShipped");
        assertThat(order.state.fulfilledAt()).isNull();
        assertThat(order.last(OrderShipped.class))
                .isEqualTo(new OrderShipped(
                        ORDER,
                        USER,
                        Money.parse("USD 58.25"),
                        1,
                        List.of(new ShippedUnits(1, "TEA", "The TEA", 2)),
                        DHL,
                        units(1, 1, 2, 1, 0),
                        "cart-1042",
                        "de-DE",
                        Fixtures.ADDRESS));

        assertThat(order.ship(line(2, 1), line(1, 1))).isEqualTo("OrderShipped OrderFulfilled");
        assertThat(order.last(OrderShipped.class).units()).isEqualTo(units(3, 0, 3, 0, 1));
        assertThat(order.last(OrderFulfilled.class).units()).isEqualTo(units(3, 0, 3, 0, 1));
        assertThat(order.published).map(PublishedEvent::sequence).containsExactly(4L, 5L, 6L);
        assertThat(order.state.fulfilledAt()).isNotNull();
        assertThat(order.state.confirmedAt()).isEqualTo(confirmedAt);
    }

    @Test
    void a_shipment_without_items_takes_the_open_units_and_is_not_repeated_without_a_key() {
        order.ship(line(2, 1));
        var rest = new Ship(ORDER, null, DHL, Submission.of(null, 4L));

        assertThat(order.submit(rest)).isEqualTo("OrderShipped OrderFulfilled");
        assertThat(order.last(OrderShipped.class).items()).containsExactly(new ShippedUnits(1, "TEA", "The TEA", 3));
        assertThat(order.submit(rest)).startsWith("ORDER_CHANGED: ");
        assertThat(order.submit(new Ship(ORDER, null, new Tracking("UPS", null, null), Submission.PLAIN)))
                .startsWith("CONFLICT: ")
                .endsWith("correct that shipment");
    }

    @Test
    void a_second_packer_with_the_same_tracking_is_refused() {
        var first = new Ship(ORDER, null, DHL, Submission.of("anna", 3L));
        order.submit(first);

        assertThat(order.submit(new Ship(ORDER, null, DHL, Submission.of("ben", 3L))))
                .startsWith("ORDER_CHANGED: ");
        assertThat(order.submit(new Ship(ORDER, null, DHL, Submission.of("ben", null))))
                .contains("already fulfilled");
        assertThat(order.submit(new Ship(ORDER, null, DHL, Submission.PLAIN))).contains("already fulfilled");
        assertThat(order.submit(first)).isEqualTo("ignored");
    }

    @Test
    void a_shipment_without_a_key_is_never_a_repeat() {
        var all = new Ship(ORDER, null, DHL, Submission.PLAIN);
        order.submit(all);
        assertThat(order.submit(all)).contains("already fulfilled");
        order.submit(new CancelOrder(ORDER, true, true, Submission.PLAIN));

        assertThat(order.submit(all)).startsWith("CONFLICT: ").contains("is CANCELLED");
    }

    @Test
    void a_plain_fulfillment_ships_the_rest_without_a_shipment() {
        order.ship(line(1, 1));

        assertThat(order.submit(new FulfillOrder(ORDER))).isEqualTo("OrderFulfilled");
        assertThat(order.last(OrderFulfilled.class).units()).isEqualTo(units(2, 0, 3, 0, 1));
        assertThat(order.state.history().shipments()).hasSize(1);
        assertThat(order.ship(line(1, 1))).startsWith("TOO_MANY_UNITS: line 1 (TEA) has 0 left");
    }

    @Test
    void a_key_repeats_its_shipment_whatever_has_happened_since_and_fits_no_other() {
        order.submit(new Ship(ORDER, List.of(line(1, 1), line(2, 1)), DHL, Submission.of("a", 3L)));
        order.submit(new CorrectShipment(ORDER, 1, new Tracking("UPS", null, null)));
        order.submit(new CancelOrder(ORDER, true, true, Submission.PLAIN));

        assertThat(order.submit(new Ship(ORDER, List.of(line(2, 1), line(1, 1)), DHL, Submission.of("a", 99L))))
                .isEqualTo("ignored");
        assertThat(List.of(
                        new Ship(ORDER, List.of(line(1, 2), line(2, 1)), DHL, Submission.of("a", 3L)),
                        new Ship(ORDER, List.of(line(1, 1), line(2, 1)), Tracking.NONE, Submission.of("a", 3L)),
                        new Ship(ORDER, null, DHL, Submission.of("a", 3L))))
                .allSatisfy(it -> assertThat(order.submit(it)).startsWith("IDEMPOTENCY_KEY_REUSED: "));
    }

    @Test
    void a_second_operator_with_the_same_version_ships_nothing() {
        order.submit(new Ship(ORDER, List.of(line(1, 1)), DHL, Submission.of("a", 3L)));

        assertThat(order.submit(new Ship(ORDER, List.of(line(1, 1)), DHL, Submission.of("b", 3L))))
                .startsWith("ORDER_CHANGED: ")
                .contains("has version 4, not 3");
    }

    @Test
    void units_that_the_order_does_not_have_are_refused() {
        assertThat(order.ship(line(1, 4))).startsWith("TOO_MANY_UNITS: line 1 (TEA) has 3 left to be shipped");
        assertThat(order.ship(line(1, 4), line(5, 1))).startsWith("INVALID_VALUE: items[1].line must be a line");
        assertThat(order.ship(sku("SHIPPING", 1))).startsWith("INVALID_VALUE: items[0].sku must be a SKU");
        assertThat(order.ship(line(3, 1))).startsWith("INVALID_VALUE: items[0].line must not name a SHIPPING line");
        assertThat(order.ship(line(1, 1), sku("TEA", 1)))
                .startsWith("INVALID_VALUE: items[1].sku must not name line 1");
        assertThat(order.published).isEmpty();
    }

    @Test
    void a_sku_on_two_lines_is_named_by_its_line_and_counted_once() {
        var twice = DrivenOrder.confirmed(List.of(goods("TEA", 2, "EUR 5.00"), goods("TEA", 3, "EUR 4.00")));

        assertThat(twice.ship(sku("TEA", 1))).contains("is on the lines [1, 2]. Send line instead");
        twice.ship(line(1, 1), line(2, 1));
        assertThat(twice.last(OrderShipped.class).units().articles()).containsExactly(new Article("TEA", 3, 2));
    }

    @Test
    void after_a_shipment_only_staff_can_cancel_and_the_shipped_units_stay_out_of_stock() {
        order.ship(line(1, 2));

        assertThat(((Order.Confirmed) order.state).cancellableUntil(Duration.ofDays(1)))
                .isNull();
        assertThat(order.submit(new CancelOwnOrder(ORDER, Duration.ofDays(1)))).contains("is partly shipped");
        order.submit(new CancelOrder(ORDER, true, true, Submission.PLAIN));
        assertThat(order.last(OrderCancelled.class).units()).isEqualTo(units(2, 0, 2, 0, 0));
        assertThat(((Order.Cancelled) order.state).headers("order.cancelled.v1"))
                .containsEntry("order-fulfilled", "true");
    }

    @Test
    void a_correction_replaces_the_tracking_once_also_after_a_cancellation() {
        order.ship(line(1, 1));
        order.ship(line(1, 2));
        order.submit(new CancelOrder(ORDER, true, true, Submission.PLAIN));

        assertThat(order.submit(new CorrectShipment(ORDER, 1, DHL))).isEqualTo("ShipmentCorrected");
        assertThat(order.last(ShipmentCorrected.class))
                .extracting(ShipmentCorrected::shipment, ShipmentCorrected::tracking)
                .containsExactly(1, DHL);
        assertThat(order.state.history().shipments())
                .map(History.Shipment::tracking)
                .containsExactly(DHL, Tracking.NONE);
        assertThat(order.submit(new CorrectShipment(ORDER, 1, DHL))).isEqualTo("ignored");
        assertThat(order.submit(new CorrectShipment(ORDER, 3, DHL))).startsWith("NOT_FOUND: ");
    }

    @Test
    void a_correction_cannot_remove_all_tracking_data() {
        order.submit(new Ship(ORDER, null, DHL, Submission.PLAIN));

        assertThat(order.submit(new CorrectShipment(ORDER, 1, Tracking.NONE))).startsWith("INVALID_VALUE: carrier ");
    }

    @Test
    void an_order_at_the_limit_of_shipments_can_still_be_fulfilled() {
        var large = DrivenOrder.confirmed(List.of(goods("TEA", 60, "EUR 1.00")));
        for (int i = 0; i < 50; i++) {
            assertThat(large.ship(line(1, 1))).isEqualTo("OrderShipped");
        }

        assertThat(large.ship(line(1, 1))).startsWith("CONFLICT: ").contains("limit of 50 shipments");
        assertThat(large.submit(new FulfillOrder(ORDER))).isEqualTo("OrderFulfilled");
    }

    @Test
    void an_order_at_the_limit_of_entries_can_still_be_shipped_and_returned_completely() {
        var large = DrivenOrder.confirmed(IntStream.range(0, 100)
                .mapToObj(i -> goods("SKU-" + i, 5, "EUR 1.00"))
                .toList());
        for (int i = 0; i < 3; i++) {
            assertThat(large.ship(ofEachLine(1))).isEqualTo("OrderShipped");
        }

        assertThat(large.ship(line(1, 1))).startsWith("CONFLICT: ").contains("301 entries", "limit is 300");
        assertThat(large.takeBack(true, false, line(1, 1))).contains("limit is 300");

        assertThat(large.ship(ofEachLine(2))).isEqualTo("OrderShipped OrderFulfilled");
        large.takeBack(true, false, ofEachLine(5));
        assertThat(LineCount.of(large.state)).containsOnly(new LineCount(5, 5, 0, 5));
    }

    private static OrderInput.Units[] ofEachLine(int quantity) {
        return IntStream.rangeClosed(1, 100).mapToObj(it -> line(it, quantity)).toArray(OrderInput.Units[]::new);
    }

    /** A changed formula would answer the retry of a stored request with 422. */
    @Test
    void the_fingerprints_never_change() {
        assertThat(Fingerprints.of(new Ship(ORDER, List.of(sku("TEA", 2), line(2, 1)), DHL, Submission.of("a", 3L))))
                .hasToString("7e21a954-e4db-32bd-bf28-b3113c220838");
        assertThat(Fingerprints.of(order.aReturn(null, true, line(1, 1))))
                .hasToString("9a7d08e4-a554-3032-86c6-172a41b07fbe");
    }

    private static StockUnits units(int revision, int openTea, int removedTea, int openMugs, int removedMugs) {
        return new StockUnits(
                revision, List.of(new Article("TEA", openTea, removedTea), new Article("MUG", openMugs, removedMugs)));
    }
}
