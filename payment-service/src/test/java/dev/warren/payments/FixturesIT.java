package dev.warren.payments;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.Definitions;
import dev.warren.local.fixtures.FixtureTest;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.local.fixtures.Stage;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FixturesIT extends FixtureTest {

    FixturesIT() {
        super(new PaymentStage());
    }

    @Test
    void a_recording_from_stripe_is_refused_in_plain_words() {
        var events = Flow.named("confirmed").events().stream()
                .map(it -> FlowEvent.parse(it.toString().replace("sim_", "pi_")))
                .toList();

        assertThatThrownBy(() -> new PaymentStage().arrange(new Flow("stripe", events)))
                .hasMessageContainingAll("payment.captured.v1", "real payment provider", "--service");
    }

    /** Makes the simulated provider decide as recorded, and repeats an operator's refunds. */
    static final class PaymentStage extends Stage {

        private static final List<String> SIMULATED =
                List.of("payment.captured", "payment.declined", "payment.refunded", "payment.refund-succeeded");

        private Flow replayed;

        PaymentStage() {
            super(
                    PaymentService.DESCRIPTION.participant().name(),
                    PaymentService.DESCRIPTION.participant().consumes(),
                    vhost -> Definitions.of(
                            vhost, List.of(PaymentService.DESCRIPTION.participant()), ShopEvents.names(), Set.of()));
        }

        /** A refund that an operator requested before the cancellation can complete after it. */
        @Override
        protected Flow arrange(Flow recorded) {
            Flow flow = recorded;
            for (FlowEvent event : recorded.publishedBy(
                    PaymentService.DESCRIPTION.participant().name())) {
                String reference = event.data().path("providerReference").asText("sim_");
                if (SIMULATED.stream().noneMatch(event::isA) || !reference.startsWith("sim_")) {
                    throw new AssertionError(
                            ("The recording cannot be replayed into payment-service, because its event %s"
                                            + " comes from a real payment provider and a replay uses the simulated one."
                                            + " Select the other services with --service.")
                                    .formatted(event.type()));
                }
                if (event.isA("payment.refund-succeeded")) {
                    flow = endingAtCancellation(flow.delaying(it -> it.isA("order.cancelled"), event), reference);
                }
            }
            return flow;
        }

        /** If that refund has returned everything, the delayed cancellation itself causes {@code payment.refunded}. */
        private static Flow endingAtCancellation(Flow flow, String refund) {
            var cancellation = flow.events().stream()
                    .filter(it -> it.isA("order.cancelled"))
                    .findFirst();
            for (FlowEvent event : flow.events()) {
                if (cancellation.isPresent()
                        && event.isA("payment.refunded")
                        && event.data().path("providerReference").asText().equals(refund)) {
                    return flow.with(
                            event,
                            it -> it.with("causationid", cancellation.get().id()));
                }
            }
            return flow;
        }

        /** An injected fault can have declined a payment method that would succeed. */
        @Override
        protected void prepare(Flow flow, Scene scene) {
            replayed = flow;
            boolean isInjected = flow.publishes("payment.declined", "DECLINED_BY_PROVIDER")
                    && flow.events().stream()
                            .noneMatch(it ->
                                    it.data().path("paymentMethod").asText().equals("pm_card_declined"));
            scene.client()
                    .send("PUT", "/simulated-provider", isInjected ? "{\"declineRate\":1}" : "{}")
                    .json(200);
        }

        @Override
        protected void begin(FlowEvent event, Scene scene) {
            if (event.isA("payment.refund-succeeded") && !paysReturn(event)) {
                scene.client()
                        .post(
                                "/payments/%s/refunds".formatted(scene.actual(event.subject())),
                                "{\"amount\":%s}".formatted(event.data().get("amount")),
                                "Idempotency-Key",
                                event.id())
                        .json(202);
            }
        }

        /** No event names the cause of a refund. A return is paid by the next refund, unless its own is zero. */
        private boolean paysReturn(FlowEvent refund) {
            int unpaid = 0;
            for (FlowEvent event :
                    replayed.events().subList(0, replayed.events().indexOf(refund))) {
                if (event.isA("order.items-returned")) {
                    unpaid += event.data().at("/refund/amount").asDouble() > 0 ? 1 : 0;
                } else if (event.isA("payment.refund-succeeded") && unpaid > 0) {
                    unpaid--;
                }
            }
            return unpaid > 0;
        }

        @Override
        protected String unfinished() {
            return "select count(*) from payments where status in ('CAPTURING', 'REFUNDING')";
        }
    }
}
