package dev.warren.payments.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.model.PaymentIntent;
import com.stripe.model.StripeError;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.CaptureAnswer.Waiting;
import dev.warren.payments.provider.DeclineReason;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StripeIntentsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            authentication_failure,    AUTHENTICATION_FAILED
            expired_payment_method,    EXPIRED_CARD
            incorrect_postal_code,     INCORRECT_DETAILS
            payment_method_restricted, DECLINED
            """)
    void the_codes_that_all_payment_methods_share_have_their_reasons(String code, DeclineReason reason) {
        var error = new StripeError();
        error.setCode(code);
        var intent = new PaymentIntent();
        intent.setStatus("requires_payment_method");
        intent.setLastPaymentError(error);

        assertThat(StripeIntents.standing(intent)).isEqualTo(new Waiting(Stage.ANOTHER_METHOD, reason));
    }
}
