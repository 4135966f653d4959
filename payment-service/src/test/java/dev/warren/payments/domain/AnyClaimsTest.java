package dev.warren.payments.domain;

import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.events.PaymentStep.Outcome;
import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.Workload;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Owed.OwedAction;
import dev.warren.payments.domain.PaymentInput.DecisionMade;
import dev.warren.payments.domain.PaymentInput.ItemsReturned;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.ProviderCall.GiveBack;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

/**
 * Returns among refunds by amount, failures, a dispute and a cancellation, with answers in any order. In the end, an
 * operator pays all that is listed, so a debt that is on no list is missing.
 */
class AnyClaimsTest {
    private static final Money ZERO = Money.zero(TOTAL.getCurrencyUnit());

    private final PaymentDecider decider = new PaymentDecider(Fixtures.TERMS);
    private final Map<String, Money> asked = new HashMap<>();
    private final List<Returns> answers = new ArrayList<>(List.of(Returns.NONE));
    private Returns atProvider = Returns.NONE;
    private Payment.Captured payment = Fixtures.aCapturedPayment();

    /** What the customer is owed if the payment lasts. */
    private Money owed = ZERO;

    @Test
    void the_customer_gets_what_is_owed_and_never_more_than_was_paid() {
        long first = TestSeed.of(AnyClaimsTest.class, 0);
        for (long seed = first; seed < first + Workload.size(300, 1_000); seed++) {
            try {
                new AnyClaimsTest().live(new Random(seed));
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private void live(Random random) {
        List<Money> worth = random.longs(4, 1, 1_063)
                .mapToObj(it -> Money.ofMinor(TOTAL.getCurrencyUnit(), it))
                .toList();
        for (int step = 0; step < 25; step++) {
            int pick = random.nextInt(worth.size());
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> input(Fixtures.returned(pick + 1, worth.get(pick)));
                case 3 ->
                    input(new RefundAsked(
                            ORDER, new UUID(0, pick), worth.get(pick).multipliedBy(2)));
                case 4 -> input(random.nextInt(8) == 0 ? Fixtures.CANCELLED : retry());
                case 5 -> dispute(pick == 0 ? null : Outcome.WON, step);
                case 6 ->
                    atProvider.refunds(RefundStatus.SUCCEEDED).stream()
                            .skip(pick)
                            .findFirst()
                            .ifPresent(it -> happens(Returns.of(it.with(RefundStatus.FAILED))));
                default -> input(new RefundAnswered(ORDER, answers.get(random.nextInt(answers.size()))));
            }
        }
        dispute(Outcome.WON, 25);
        for (int round = 0; round < 12; round++) {
            input(new RefundAnswered(ORDER, atProvider));
            input(retry());
            Owed.of(payment).stream()
                    .filter(it -> it.actions().contains(OwedAction.DECIDE))
                    .findFirst()
                    .ifPresent(it -> input(new DecisionMade(ORDER, it.id(), it.amount(), Sender.UNKNOWN)));
        }

        Money expected = payment.isCancelled() ? TOTAL : atMostTheTotal(owed);
        assertThat(Owed.of(payment)).isEmpty();
        assertThat(TOTAL.minus(atProvider.left(TOTAL))).isEqualTo(expected);
        assertThat(payment.deadline()).isNull();
    }

    private PaymentInput retry() {
        return new RetryAsked(ORDER, Fixtures.operator(null, ExpectedVersion.of(payment.version())));
    }

    private static Money atMostTheTotal(Money amount) {
        return amount.isGreaterThan(TOTAL) ? TOTAL : amount;
    }

    private void dispute(Outcome outcome, int step) {
        var dispute = new Dispute("du_1", TOTAL, Fixtures.LATER, outcome, null, Fixtures.START.plusSeconds(step));
        happens(new Returns(List.of(), List.of(dispute)));
    }

    private void happens(Returns change) {
        atProvider = atProvider.with(change);
        answers.add(atProvider);
    }

    private void input(PaymentInput input) {
        var decision = decider.decide(payment, input, Fixtures.LATER);
        assertThat(input instanceof ItemsReturned && decision instanceof Contradiction)
                .as("a rejected return")
                .isFalse();
        if (decision instanceof Decided<Payment, ProviderCall> decided) {
            payment = (Payment.Captured) decided.state();
            if (input instanceof ItemsReturned it) {
                owed = owed.plus(it.refund());
            } else if (input instanceof RefundAsked it) {
                owed = owed.plus(it.amount());
            }
            decided.effects().forEach(this::perform);
        }
    }

    /** This provider withdraws a refund during a dispute, but would refund more than was paid. */
    private void perform(ProviderCall call) {
        if (call instanceof GiveBack it) {
            assertThat(asked.computeIfAbsent(it.key(), key -> it.amount())).isEqualTo(it.amount());
            if (atProvider.refund(it.key()).isEmpty()) {
                happens(Returns.of(
                        atProvider.hasOpenDispute()
                                ? new Refund(it.key(), it.amount(), RefundStatus.WITHDRAWN, null)
                                : new Refund(it.key(), it.amount(), RefundStatus.SUCCEEDED, "re_" + it.key())));
            }
            assertThat(atProvider.left(TOTAL)).isGreaterThanOrEqualTo(ZERO);
        }
    }
}
