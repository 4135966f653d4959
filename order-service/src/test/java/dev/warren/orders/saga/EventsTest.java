package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.TAXED_LINES;
import static dev.warren.orders.Fixtures.USER;
import static dev.warren.orders.saga.DrivenOrder.line;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.OrderEvent.PaymentRequested;
import dev.warren.events.OrderItem;
import dev.warren.events.ShopEvents;
import dev.warren.events.Tracking;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.OrderInput.ApprovalGranted;
import dev.warren.orders.saga.OrderInput.ApprovalRefused;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.ChangeAddress;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.EarlierEvent;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.PaymentCaptured;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class EventsTest {

    private final Purchase purchase = Fixtures.aPurchaseOf(TAXED_LINES);

    @Test
    void an_approver_gets_only_the_goods_and_the_total_beside_them() {
        var request = Events.approvalRequested(purchase);

        assertThat(request.items()).map(OrderItem::sku).containsOnly("TEA", "MUG");
        assertThat(request.total()).isEqualTo(Money.parse("USD 49.00"));
        assertThat(request.orderTotal()).isEqualTo(Money.parse("USD 58.25"));
    }

    @Test
    void the_events_carry_the_reference_the_locale_the_lines_and_the_current_address() {
        var order = new DrivenOrder(Fixtures.anOrderAwaitingApproval(purchase, "stock"));
        var moved = new UUID(0, 9);

        order.submit(new ChangeAddress(ORDER, moved));
        order.submit(new ApprovalGranted(ORDER, "stock"));
        order.submit(new PaymentCaptured(ORDER, USER, purchase.total(), "pm_Second"));
        order.submit(new CancelOrder(ORDER, true, true, Submission.PLAIN));

        assertThat(order.last(PaymentRequested.class))
                .extracting(PaymentRequested::reference, PaymentRequested::locale)
                .containsExactly("cart-1042", "de-DE");
        assertThat(order.last(OrderConfirmed.class))
                .extracting(
                        OrderConfirmed::reference,
                        OrderConfirmed::locale,
                        OrderConfirmed::addressId,
                        OrderConfirmed::lines)
                .containsExactly("cart-1042", "de-DE", moved, TAXED_LINES);
        assertThat(order.last(OrderCancelled.class))
                .extracting(OrderCancelled::reference, OrderCancelled::locale, OrderCancelled::units)
                .containsExactly("cart-1042", "de-DE", null);
        assertThat(order.state.history().paidWith()).isEqualTo("pm_Second");
    }

    @Test
    void a_plain_order_publishes_no_optional_field_and_stores_only_its_fulfillment() {
        var order = new DrivenOrder(Fixtures.anOrderAwaitingApproval(Fixtures.aPurchase(), "stock"));

        order.submit(new ResendRequest(ORDER));
        order.submit(new ApprovalGranted(ORDER, "stock"));
        order.submit(new PaymentCaptured(ORDER, USER, Fixtures.TOTAL));
        order.submit(new FulfillOrder(ORDER));
        order.submit(new CancelOrder(ORDER, true, true, Submission.PLAIN));

        assertThat(order.published)
                .hasSize(5)
                .allSatisfy(it -> assertThat(new String(ShopEvents.write(it.event()), UTF_8))
                        .doesNotContain("orderTotal", "reference", "locale", "addressId", "lines", "units"));
        assertThat(order.state.history()).isEqualTo(History.NONE.with(new History.Fulfillment(null, false)));
    }

    @Test
    void a_refusal_keeps_the_article_that_is_short() {
        var order = new DrivenOrder(Fixtures.anOrderAwaitingApproval(purchase, "stock"));

        order.submit(new ApprovalRefused(ORDER, "stock", "out-of-stock", "MUG"));

        assertThat(order.state.history().refusedSku()).isEqualTo("MUG");
    }

    @Test
    void every_event_of_an_order_has_a_rule_for_a_restore() {
        assertThat(ShopEvents.types())
                .filteredOn(type -> type.exchange().equals("order.events"))
                .allSatisfy(type -> assertThat(Events.REBUILDS.containsKey(type.eventClass()))
                        .as("add a row for %s to Events.REBUILDS", type.name())
                        .isTrue());
    }

    @Test
    void after_a_lost_broker_each_step_is_published_again_except_a_replaced_correction() {
        var order = DrivenOrder.confirmed(TAXED_LINES);
        order.submit(new ChangeAddress(ORDER, new UUID(0, 9)));
        order.ship(line(1, 1));
        order.submit(new CorrectShipment(ORDER, 1, new Tracking("UPS", null, null)));
        order.submit(new CorrectShipment(ORDER, 1, new Tracking("DHL", null, null)));
        order.takeBack(true, true, line(1, 1));
        order.takeBack(false, true, line(2, 1));
        order.ship(line(1, 2));
        var restored = new DrivenOrder(order.state);

        List<String> results = order.published.stream()
                .map(it -> new EarlierEvent(ShopEvents.typeOf(it.event()).name(), it.sequence(), it.at()))
                .map(it -> restored.submit(new ResendRequest(ORDER, it)))
                .toList();

        assertThat(String.join(" ", results))
                .isEqualTo("AddressChanged OrderShipped ignored ShipmentCorrected ItemsReturned ItemsReturned"
                        + " OrderShipped OrderFulfilled");
        assertThat(restored.state).isEqualTo(order.state);
        assertThat(restored.published).map(PublishedEvent::sequence).containsExactly(4L, 5L, 7L, 8L, 9L, 10L, 11L);
        assertThat(restored.all(OrderShipped.class)).map(OrderShipped::shipment).containsExactly(1, 2);
        assertThat(restored.all(ItemsReturned.class))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("units")
                .isEqualTo(order.all(ItemsReturned.class));
    }
}
