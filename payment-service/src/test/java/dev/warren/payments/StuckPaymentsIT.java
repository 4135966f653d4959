package dev.warren.payments;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.warren.events.OrderId;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.States.Change;
import dev.warren.payments.domain.Answer;
import dev.warren.payments.domain.Asking;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.provider.Returns;
import dev.warren.payments.storage.PaymentStates;
import dev.warren.payments.storage.Payments;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("it listens to a logger of the whole JVM")
@Tag("slow")
class StuckPaymentsIT {

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger(StuckPayments.class);

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    @BeforeEach
    void listen() {
        log.start();
        LOGGER.addAppender(log);
    }

    @AfterEach
    void stopListening() {
        LOGGER.detachAppender(log);
    }

    @Test
    void payments_that_need_somebody_are_told_once_and_counted_as_long_as_they_do() throws Exception {
        try (var database = new MigratedDatabase();
                var connection = database.getConnection()) {
            var stuckPayments = new StuckPayments(new Payments(database), meters);
            var refundFailed = (Payment.Billed) Fixtures.aPaymentThatCouldNotBeRefunded();
            var unresolved = new Unresolved(captured(2).asking(anAsking()), Fixtures.LATER);
            new PaymentStates()
                    .save(
                            connection,
                            List.of(
                                    new Change<>(null, refundFailed),
                                    new Change<>(null, unresolved),
                                    new Change<>(null, captured(3))));

            stuckPayments.look();
            stuckPayments.look();

            assertThat(meters.get("warren.payments.stuck").gauge().value()).isEqualTo(2);
            assertThat(log.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .containsExactlyInAnyOrder(
                            told(refundFailed, "REFUND_FAILED (REFUND_REFUSED)", "EUR 42.50 (REFUND_FAILED)"),
                            told(unresolved, "UNRESOLVED (REFUND_UNKNOWN)", "nothing"));

            var answered = new PaymentInput.RefundAnswered(unresolved.orderId(), Returns.NONE);
            new PaymentStates()
                    .save(connection, List.of(new Change<>(unresolved, Fixtures.after(unresolved, answered))));
            stuckPayments.look();

            assertThat(meters.get("warren.payments.stuck").gauge().value()).isEqualTo(1);
            assertThat(log.list).hasSize(2);
        }
    }

    private static Payment.Captured captured(int number) {
        return new Payment.Captured(
                Fixtures.aBill(new OrderId(new UUID(0, number))), "reference", Answer.first(Fixtures.START));
    }

    private static Asking anAsking() {
        return Asking.first(Fixtures.START, Fixtures.TERMS);
    }

    private static String told(Payment.Billed payment, String how, String owed) {
        return ("PAYMENT_STUCK: payment %s of order %s is %s and needs an operator. It owes %s."
                        + " See docs/operations/runbooks.md#a-payment-needs-an-operator.")
                .formatted(payment.bill().paymentId(), payment.orderId(), how, owed);
    }
}
