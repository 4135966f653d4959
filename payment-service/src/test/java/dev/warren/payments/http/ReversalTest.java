package dev.warren.payments.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.PaymentStep;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Returns;
import java.time.Instant;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReversalTest {

    private static final Money PAID = Money.parse("EUR 30");

    @ParameterizedTest
    @CsvSource(textBlock = """
            SUCCEEDED, 20,    REFUNDED
            PENDING,   20,    REFUNDED
            FAILED,    20,    REFUND_FAILED
            FAILED,    5,     REFUND_FAILED
            REPAID,    20,    REFUNDED
            SUCCEEDED, 19.99,
            CANCELLED, 20,
            WITHDRAWN, 20,
            """)
    void refunds_reverse_a_payment_if_they_leave_nothing(Refund.RefundStatus status, String amount, Reversal expected) {
        var refunds = List.of(
                new Refund("first", Money.parse("EUR 10"), Refund.RefundStatus.SUCCEEDED, null),
                new Refund("second", Money.parse("EUR " + amount), status, null));

        assertThat(Reversal.of(PAID, new Returns(refunds, List.of())).orElse(null))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({",DISPUTED", "LOST,CHARGED_BACK", "WON,"})
    void a_dispute_counts_unless_it_is_won(PaymentStep.Outcome outcome, Reversal expected) {
        var dispute = new Dispute("dp_1", PAID, Instant.EPOCH, outcome, null, null);

        assertThat(Reversal.of(PAID, new Returns(List.of(), List.of(dispute))).orElse(null))
                .isEqualTo(expected);
    }
}
