package dev.warren.simulation.processes;

import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.time.Duration;
import java.time.Instant;

/** A trial and then a charge for each period, as in Temporal's sample. */
public final class Subscription {

    public record Plan(String customer, long cents, int periodsLeft, Instant trialEnds, Duration period) {
        Plan charged() {
            return new Plan(customer, cents, periodsLeft - 1, trialEnds, period);
        }

        Plan costing(long price) {
            return new Plan(customer, price, periodsLeft, trialEnds, period);
        }
    }

    public static final Effect.WithResult<Plan, String> CHARGE = Effect.returning("charge", String.class);

    @Event("billing.welcome.v1")
    public record Welcome(String customer) {}

    @Event("billing.price-changed.v1")
    public record PriceChanged(String customer, long cents) {}

    @Event("billing.unsubscribed.v1")
    public record Unsubscribed(String customer) {}

    @Event("billing.farewell.v1")
    public record Farewell(String customer, String reason) {}

    // spotless:off
    // manual:begin
    public static final SagaDefinition<Plan> BILLING = SagaDefinition.of("billing", Plan.class, Plan::customer)
            .step("welcome", s -> s.publish(Welcome.class, p -> new Welcome(p.customer())).noCompensation())
            .sleepUntil("trial", Plan::trialEnds)
            .repeat("periods", p -> p.periodsLeft() > 0, period -> period
                    .step("charge", s -> s.call(CHARGE, p -> p, (p, receipt) -> p.charged())
                            .timeout(ofMinutes(1)).noCompensation())
                    .sleep("period", Plan::period))
            .updatesOn(PriceChanged.class, (p, change) -> p.costing(change.cents()))
            .cancelsOn(Unsubscribed.class)
            .onSuccess(Farewell.class, p -> new Farewell(p.customer(), "over"))
            .onFailure(Farewell.class, (p, reason) -> new Farewell(p.customer(), reason));
    // manual:end
    // spotless:on

    private Subscription() {}
}
