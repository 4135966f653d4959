package dev.warren.orders.http;

import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent.PaymentCaptured;
import dev.warren.events.PaymentId;
import dev.warren.events.UserEvent;
import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.orders.RunningOrderService;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CancellationHeadersIT {

    private static final String CANCELLED = "order.cancelled.v1";

    @Test
    void with_approvers_a_cancellation_has_its_refusal_code_and_says_whether_it_was_fulfilled() throws Exception {
        try (var service = RunningOrderService.start(Map.of("orders.approvals", "stock"));
                var payments = service.nothingIsHeld()) {
            OrderId refused = withCredit(service);
            service.publish(new ApprovalEvent.ApprovalRefused(refused, "stock", "out-of-stock"));
            var refusal = Map.of("order-fulfilled", "false", "order-refusal-code", "out-of-stock");
            assertThat(headers(service, refused, CANCELLED)).isEqualTo(refusal);
            service.post("/orders/%s/resend".formatted(refused), "");
            assertThat(headers(service, refused, CANCELLED)).isEqualTo(refusal);

            OrderId unpaid = withCredit(service);
            service.publish(new ApprovalEvent.ApprovalGranted(unpaid, "stock"));
            headers(service, unpaid, "order.payment-requested.v1");
            service.cancel(unpaid.toString());
            assertThat(headers(service, unpaid, CANCELLED)).isEqualTo(Map.of("order-fulfilled", "false"));
            service.post("/orders/%s/resend".formatted(unpaid), "");
            assertThat(headers(service, unpaid, "order.payment-requested.v1")).isEmpty();

            OrderId shipped = withCredit(service);
            service.publish(new ApprovalEvent.ApprovalGranted(shipped, "stock"));
            headers(service, shipped, "order.payment-requested.v1");
            service.publish(new PaymentCaptured(new PaymentId(UUID.randomUUID()), shipped, USER, TOTAL, "capture-1"));
            headers(service, shipped, "order.confirmed.v1");
            service.post("/orders/%s/fulfill".formatted(shipped), "");
            service.post("/orders/%s/cancel".formatted(shipped), "{\"refundShipped\":true}");
            assertThat(headers(service, shipped, CANCELLED)).isEqualTo(Map.of("order-fulfilled", "true"));
        }
    }

    @Test
    void without_approvers_it_also_says_whether_it_was_fulfilled() {
        try (var service = RunningOrderService.start(Map.of())) {
            OrderId order = withCredit(service);
            service.cancel(order.toString());

            assertThat(headers(service, order, CANCELLED)).isEqualTo(Map.of("order-fulfilled", "false"));
        }
    }

    private static OrderId withCredit(RunningOrderService service) {
        var order = OrderId.parse(
                service.post("/orders", Bodies.withReference("cart-1042")).id());
        service.publish(new UserEvent.CreditReserved(order, USER, TOTAL));
        headers(service, order, "order.placed.v2");
        service.hearOf(order.toString());
        return order;
    }

    /** Skips the order's events before the next one of this type. */
    private static Map<String, String> headers(RunningOrderService service, OrderId order, String type) {
        var event = Stream.generate(() -> service.hearOf(order.toString()))
                .filter(it -> it.getProperties().getType().equals(type))
                .findFirst()
                .orElseThrow();
        return ApplicationHeaders.of(event.getProperties());
    }
}
