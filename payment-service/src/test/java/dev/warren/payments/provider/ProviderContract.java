package dev.warren.payments.provider;

import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.TOTAL;
import static dev.warren.payments.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.Together;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the payment table counts on. An adapter's test extends it. */
public abstract class ProviderContract {
    protected static final Money TEN = Money.parse("EUR 10");

    protected abstract PaymentProvider provider();

    /** What the provider holds for the shop by its own books, in cents. */
    protected abstract long held() throws Exception;

    /** Asks as the table does, until the answer is certain. */
    protected CaptureAnswer pay(String method) {
        var first = certain(() -> provider().capture(charge(method, 1, null)));
        return first instanceof CaptureAnswer.Opened it
                ? certain(() -> provider().capture(charge(method, 1, it.reference())))
                : first;
    }

    protected String paid(String method) {
        return ((CaptureAnswer.Taken) pay(method)).reference();
    }

    protected static Charge charge(String method, int attempt, String reference) {
        return new Charge(ORDER, USER, TOTAL, method, attempt, reference);
    }

    protected static <T> T certain(Callable<T> call) {
        return await().pollDelay(Duration.ZERO)
                .ignoreException(OutcomeUnknownException.class)
                .until(call, it -> true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pm_card_visa", "pm_card_flaky", "pm_card_lost_reply", "pm_card_slow"})
    void money_is_taken_once_however_many_ask_and_whatever_they_are_answered(String method) throws Exception {
        assertThat(Set.copyOf(Together.ask(8, i -> pay(method))))
                .singleElement()
                .isInstanceOf(CaptureAnswer.Taken.class);
        assertThat(held()).isEqualTo(4250);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pm_card_declined", "pm_nobody_knows"})
    void a_bad_method_takes_nothing(String method) throws Exception {
        assertThat(pay(method))
                .isIn(
                        new CaptureAnswer.Refused(),
                        new CaptureAnswer.Waiting(Stage.ANOTHER_METHOD, DeclineReason.DECLINED),
                        new CaptureAnswer.Waiting(Stage.ANOTHER_METHOD, DeclineReason.METHOD_UNUSABLE));
        assertThat(held()).isZero();
    }

    @Test
    void each_key_gives_its_part_back_once() throws Exception {
        String capture = paid("pm_card_visa");

        Together.ask(8, i -> certain(() -> provider().refund("refund-" + i % 2, capture, TEN)));

        assertThat(held()).isEqualTo(2250);
        assertThat(provider().look(capture).refunds(RefundStatus.SUCCEEDED))
                .extracting(Refund::key)
                .containsExactlyInAnyOrder("refund-0", "refund-1");
    }

    @Test
    void no_more_is_given_back_than_was_taken() throws Exception {
        String capture = paid("pm_card_visa");

        assertThat(Together.ask(8, i -> certain(() -> provider().refund("refund-" + i, capture, TEN))))
                .filteredOn(Refund::counts)
                .hasSize(4);
        assertThat(provider().refund("of-nothing", "of_another_provider", TEN).status())
                .isEqualTo(RefundStatus.FAILED);
        assertThat(held()).isEqualTo(250);
    }
}
