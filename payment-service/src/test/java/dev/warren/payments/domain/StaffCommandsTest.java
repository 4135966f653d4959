package dev.warren.payments.domain;

import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.aCapturedPayment;
import static dev.warren.payments.Fixtures.after;
import static dev.warren.payments.Fixtures.given;
import static dev.warren.payments.Fixtures.operator;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment.Billed;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentInput.DecisionMade;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.PaymentInput.Signalled;
import dev.warren.payments.domain.PaymentInput.StaffCommand;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The one rule for all commands: a known key comes first, and then the version is obeyed. */
class StaffCommandsTest {
    private static final Money TEN = Money.parse("EUR 10");
    private static final Payment FAILED = after(
            aCapturedPayment(),
            new RefundAnswered(ORDER, Returns.of(new Refund("re_1", TEN, RefundStatus.FAILED, "re_1"))));

    static Stream<Arguments> commands() {
        return Stream.of(
                command("refund", aCapturedPayment(), it -> new RefundAsked(ORDER, ORDER.value(), TEN, null, it)),
                command("retry", FAILED, it -> new RetryAsked(ORDER, it)),
                command("repaid", FAILED, it -> new RepaymentRecorded(ORDER, it)),
                command("decision", FAILED, it -> new DecisionMade(ORDER, "re_1", TEN, it)));
    }

    private static Arguments command(String name, Payment payment, Function<Sender, StaffCommand> command) {
        return arguments(named(name, command), payment);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("commands")
    void a_stale_version_is_rejected_unless_the_key_is_known(Function<Sender, StaffCommand> command, Billed payment) {
        long version = payment.version();
        given(payment)
                .when(command.apply(operator("key", ExpectedVersion.of(version + 1))))
                .expectRejectedContaining("PAYMENT_CHANGED: ");
        given(payment)
                .when(command.apply(operator("key", new ExpectedVersion(null, Set.of(version + 1)))))
                .expectRejectedContaining("PRECONDITION_FAILED: ");

        StaffCommand current = command.apply(operator("key", ExpectedVersion.of(version)));
        var changed = (Captured) after(payment, current);

        assertThat(changed.version()).isEqualTo(version + 1);
        assertThat(changed.authors()).containsValue("olga");
        given(changed).when(current).expectIgnored();
        given(new Unresolved(changed, Fixtures.LATER)).when(current).expectIgnored();
    }

    @Test
    void a_key_is_refused_for_another_decision() {
        Sender sender = operator("key", ExpectedVersion.NONE);

        given(after(FAILED, new DecisionMade(ORDER, "re_1", TEN, sender)))
                .when(new DecisionMade(ORDER, "re_1", Money.parse("EUR 5"), sender))
                .expectRejectedContaining("already used for another decision");
    }

    @Test
    void reading_the_provider_without_news_keeps_the_version() {
        var disputed = (Billed) Fixtures.aDisputedPayment();
        Returns again = disputed.captured().returns().readAt(Fixtures.LATER);

        assertThat(((Billed) after(disputed, new Signalled(ORDER, true), new RefundAnswered(ORDER, again))).version())
                .isEqualTo(disputed.version());
    }
}
