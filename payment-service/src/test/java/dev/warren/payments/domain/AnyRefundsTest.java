package dev.warren.payments.domain;

import static dev.warren.payments.Fixtures.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.PaymentEvent;
import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.Workload;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.PublishedEvent;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.ProviderCall.GiveBack;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.joda.money.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Wishes, a cancellation, and what the provider makes of them, with its answers late, twice and in any order. */
@Tag("slow")
class AnyRefundsTest {
    private final PaymentDecider decider = new PaymentDecider(Fixtures.TERMS);
    private final Map<String, Refund> atProvider = new LinkedHashMap<>();
    private final List<Returns> answers = new ArrayList<>();
    private final List<PublishedEvent> published = new ArrayList<>();
    private Payment.Captured payment = Fixtures.aCapturedPayment();

    @Test
    void never_more_goes_back_than_was_taken_and_after_a_cancellation_all_of_it() {
        long first = TestSeed.of(AnyRefundsTest.class, 0);
        for (long seed = first; seed < first + Workload.size(500, 2_000); seed++) {
            new AnyRefundsTest().live(seed);
        }
    }

    private void live(long seed) {
        var random = new Random(seed);
        for (int step = 0; step < 30; step++) {
            var all = List.copyOf(atProvider.values());
            int wish = random.nextInt(6);
            switch (all.isEmpty() ? 0 : random.nextInt(5)) {
                case 0 ->
                    input(new RefundAsked(
                            ORDER, new UUID(0, wish), Money.parse("EUR 4.25").multipliedBy(wish)));
                case 1 -> input(wish == 0 ? Fixtures.CANCELLED : new RetryAsked(ORDER));
                case 2 ->
                    decide(
                            all.get(random.nextInt(all.size())),
                            wish < 2 ? RefundStatus.FAILED : RefundStatus.SUCCEEDED);
                default -> input(new RefundAnswered(ORDER, answers.get(random.nextInt(answers.size()))));
            }
            assertThat(returned()).as("seed %s", seed).isLessThanOrEqualTo(4250);
        }
        for (var last : List.of(Fixtures.CANCELLED, new RetryAsked(ORDER))) {
            input(last);
            List.copyOf(atProvider.values()).forEach(it -> decide(it, RefundStatus.SUCCEEDED));
            input(new RefundAnswered(ORDER, answers.getLast()));
        }
        assertThat(returned()).as("seed %s", seed).isEqualTo(4250);
        assertThat(payment.deadline()).as("seed %s", seed).isNull();
        assertThat(published)
                .as("seed %s", seed)
                .filteredOn(it -> it.event() instanceof PaymentEvent.PaymentRefunded)
                .hasSize(1);
        assertThat(published)
                .map(PublishedEvent::sequence)
                .as("seed %s", seed)
                .isEqualTo(LongStream.rangeClosed(2, payment.sequence()).boxed().toList());
    }

    private long returned() {
        return atProvider.values().stream()
                .filter(Refund::counts)
                .mapToLong(it -> it.amount().getAmountMinorLong())
                .sum();
    }

    private void decide(Refund it, RefundStatus status) {
        if (it.counts()) {
            atProvider.put(it.key(), new Refund(it.key(), it.amount(), status, "re_" + it.key()));
        }
        answers.add(new Returns(List.copyOf(atProvider.values()), List.of()));
    }

    /** This provider gives back whatever it is asked for. */
    private void input(PaymentInput input) {
        if (decider.decide(payment, input, Fixtures.LATER) instanceof Decided<Payment, ProviderCall> decided) {
            payment = (Payment.Captured) decided.state();
            published.addAll(decided.published());
            for (var call : decided.effects()) {
                if (call instanceof GiveBack it && !atProvider.containsKey(it.key())) {
                    decide(new Refund(it.key(), it.amount(), RefundStatus.ASKED, null), RefundStatus.PENDING);
                }
            }
        }
    }
}
