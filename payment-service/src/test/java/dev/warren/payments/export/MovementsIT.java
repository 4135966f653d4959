package dev.warren.payments.export;

import static dev.warren.payments.Fixtures.LATER;
import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.START;
import static dev.warren.payments.Fixtures.TOTAL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.edge.paging.Days;
import dev.warren.events.PaymentStep.Outcome;
import dev.warren.local.MigratedDatabase;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.States.Change;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.export.Movement.Type;
import dev.warren.payments.export.Movements.Source;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import dev.warren.payments.storage.PaymentStates;
import dev.warren.payments.storage.PaymentSummary;
import dev.warren.payments.storage.Payments;
import dev.warren.payments.storage.TimeRange;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The database records captures and chargebacks from the columns that every release writes. */
@Tag("slow")
class MovementsIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final String EVERY_STATE = "dev.warren.payments.storage.PaymentStatesIT#everyState";
    private static final Instant MONDAY = Instant.parse("2026-03-02T23:59:59.999Z");
    private static final Instant TUESDAY = MONDAY.plusMillis(1);
    private static final Instant WEDNESDAY = Instant.parse("2026-03-04T12:00:00Z");
    private static final Days ALWAYS = Days.between("0001-01-01", "9999-12-31", UTC);
    private static final PaymentInput TAKEN = Fixtures.capture(new CaptureAnswer.Taken("pi_1"));

    private final Movements movements = new Movements(DATABASE);
    private @Nullable Payment state;

    @ParameterizedTest
    @MethodSource(EVERY_STATE)
    void only_a_captured_payment_is_a_sale(Payment payment) throws SQLException {
        save(Fixtures.anOrderCancelledBeforeItsPayment());
        save(payment);

        assertThat(all(Source.PAYMENTS, ALWAYS)).hasSize(isCaptured(payment) ? 1 : 0);
    }

    @ParameterizedTest
    @MethodSource(EVERY_STATE)
    void the_migration_finds_the_earlier_sales(Payment payment) throws Exception {
        save(payment);

        fillTimes();

        assertThat(all(Source.PAYMENTS, ALWAYS)).hasSize(isCaptured(payment) ? 1 : 0);
    }

    @Test
    void a_sale_keeps_its_day_when_it_is_refunded_on_another() throws SQLException {
        apply(START, Fixtures.REQUESTED);
        apply(MONDAY, TAKEN);
        apply(TUESDAY, Fixtures.CANCELLED);
        assertThat(all(Source.REFUNDS, ALWAYS)).as("before the confirmation").isEmpty();
        apply(WEDNESDAY, Fixtures.refund(RefundStatus.SUCCEEDED));

        assertThat(all(Source.PAYMENTS, day("2026-03-02")))
                .extracting(Movement::type, Movement::time, Movement::amount, Movement::providerReference)
                .containsExactly(tuple(Type.SALE, MONDAY, TOTAL, "pi_1"));
        assertThat(all(Source.REFUNDS, day("2026-03-03")))
                .extracting(Movement::type, Movement::time, Movement::amount, Movement::key)
                .containsExactly(tuple(Type.REFUND, TUESDAY, TOTAL, "refund-" + ORDER));
        assertThat(all(Source.PAYMENTS, day("2026-03-03"))).isEmpty();
        assertThat(all(Source.REFUNDS, day("2026-03-02"))).isEmpty();
    }

    @Test
    void a_failed_refund_is_left_out_until_it_is_repaid() throws SQLException {
        save(Fixtures.aCapturedPayment());
        apply(MONDAY, Fixtures.CANCELLED);
        apply(TUESDAY, Fixtures.refund(RefundStatus.FAILED));
        assertThat(all(Source.REFUNDS, ALWAYS)).isEmpty();
        assertThat(movements.reversals(List.of(ORDER.value()))).isEmpty();

        apply(WEDNESDAY, new PaymentInput.RepaymentRecorded(ORDER));

        assertThat(all(Source.REFUNDS, ALWAYS))
                .extracting(Movement::type, Movement::time)
                .containsExactly(tuple(Type.REPAYMENT, MONDAY));
    }

    @Test
    void a_failed_refund_is_replaced_at_the_time_of_its_retry() throws SQLException {
        save(Fixtures.aCapturedPayment());
        apply(MONDAY, Fixtures.CANCELLED);
        apply(TUESDAY, Fixtures.refund(RefundStatus.FAILED));
        apply(WEDNESDAY, new PaymentInput.RetryAsked(ORDER));

        assertThat(movements.reversals(List.of(ORDER.value())).get(ORDER.value()))
                .extracting(Movement::time, Movement::replacedAt)
                .containsExactly(tuple(MONDAY, WEDNESDAY), tuple(WEDNESDAY, null));
    }

    @Test
    void a_chargeback_keeps_the_time_of_its_loss_and_ends_if_the_bank_reverses_it() throws SQLException {
        var part = Money.parse("EUR 10.00");
        save(Fixtures.aCapturedPayment());
        dispute(LATER, part, null);
        assertThat(all(Source.CHARGEBACKS, ALWAYS)).isEmpty();

        dispute(MONDAY, part, Outcome.LOST);
        apply(TUESDAY, Fixtures.CANCELLED);
        assertThat(all(Source.CHARGEBACKS, day("2026-03-02")))
                .extracting(Movement::time, Movement::amount, Movement::providerReference)
                .containsExactly(tuple(MONDAY, part, "dp_1"));
        assertThat(movements.reversals(List.of(ORDER.value())).get(ORDER.value()))
                .extracting(Movement::type)
                .containsExactly(Type.CHARGEBACK, Type.REFUND);

        dispute(WEDNESDAY, part, Outcome.WON);
        assertThat(all(Source.CHARGEBACKS, ALWAYS)).isEmpty();
    }

    @Test
    void a_chargeback_in_another_currency_takes_the_whole_payment() throws SQLException {
        save(Fixtures.aCapturedPayment());
        dispute(MONDAY, Money.parse("USD 1.00"), Outcome.LOST);

        assertThat(all(Source.CHARGEBACKS, ALWAYS)).extracting(Movement::amount).containsExactly(TOTAL);
    }

    @Test
    void the_migration_takes_the_nearest_times_that_an_earlier_payment_has() throws Exception {
        apply(START, Fixtures.REQUESTED);
        apply(MONDAY, TAKEN);
        dispute(TUESDAY, TOTAL, Outcome.LOST);
        forgetTimes();
        fillTimes();
        assertThat(all(Source.PAYMENTS, ALWAYS)).extracting(Movement::time).containsExactly(MONDAY);
        assertThat(all(Source.CHARGEBACKS, ALWAYS)).extracting(Movement::time).containsExactly(TUESDAY);

        apply(WEDNESDAY, Fixtures.CANCELLED);
        forgetTimes();
        fillTimes();
        assertThat(all(Source.PAYMENTS, ALWAYS)).extracting(Movement::time).containsExactly(START);
    }

    @Test
    void the_migration_and_the_pages_reach_every_movement_of_one_millisecond() throws Exception {
        save(Fixtures.after(Fixtures.aDisputedPayment(), Fixtures.dispute(Outcome.LOST)));
        DATABASE.executeAsOwner("""
                insert into payments
                select copy.* from payments, generate_series(1, 5001) as n, json_populate_record(payments,
                    json_build_object('order_id', md5('order' || n), 'payment_id', md5('payment' || n))) as copy""");

        fillTimes();

        for (Source source : List.of(Source.PAYMENTS, Source.CHARGEBACKS)) {
            List<UUID> orders =
                    all(source, ALWAYS).stream().map(Movement::orderId).toList();
            assertThat(orders).hasSize(5002).doesNotHaveDuplicates();
        }
    }

    @Test
    void the_list_of_a_period_is_in_the_order_of_the_captures_and_not_of_the_ids() throws SQLException {
        save(Fixtures.aCapturedPayment());
        DATABASE.executeAsOwner("""
                insert into payments
                select copy.* from payments, generate_series(1, 6) as n, json_populate_record(payments, json_build_object(
                    'order_id', md5('order' || n), 'payment_id', lpad(n::text, 32, '0'),
                    'captured_at', timestamptz '2026-03-05Z' - n / 2 * interval '24 hours')) as copy""");
        var payments = new Payments(DATABASE);
        var times = TimeRange.of(Days.between("2026-03-03", "2026-03-04", UTC));

        var first = payments.captured(times, Optional.empty(), Optional.empty(), 3);
        var second = payments.captured(
                times, Optional.empty(), Optional.of(first.getLast().id()), 3);

        assertThat(first).map(MovementsIT::number).containsExactly(3L, 2L, 5L);
        assertThat(second).map(MovementsIT::number).containsExactly(4L);
    }

    private static long number(PaymentSummary payment) {
        return payment.id().getLeastSignificantBits();
    }

    private static boolean isCaptured(Payment payment) {
        return (payment instanceof Payment.Unresolved it ? it.was() : payment) instanceof Payment.Captured;
    }

    private static Days day(String day) {
        return Days.between(day, day, UTC);
    }

    private List<Movement> all(Source source, Days days) throws SQLException {
        var all = new ArrayList<Movement>();
        while (all.addAll(movements.page(source, days, all.isEmpty() ? null : all.getLast(), 200))) {
            assertThat(all.size()).isLessThan(10_000);
        }
        return all;
    }

    private void dispute(Instant now, Money amount, @Nullable Outcome outcome) throws SQLException {
        var dispute = new Dispute("dp_1", amount, LATER, outcome, null, now);
        apply(now, new RefundAnswered(ORDER, new Returns(List.of(), List.of(dispute))));
    }

    private void apply(Instant now, PaymentInput input) throws SQLException {
        save(((Decided<Payment, ProviderCall>) new PaymentDecider(Fixtures.TERMS).decide(state, input, now)).state());
    }

    private void save(Payment next) throws SQLException {
        try (var connection = DATABASE.getConnection()) {
            new PaymentStates().save(connection, List.of(new Change<>(state, next)));
        }
        state = next;
    }

    /** Stores the payment as an earlier release left it. An insert fires no trigger. */
    private void forgetTimes() throws SQLException {
        Payment payment = state;
        DATABASE.executeAsOwner("truncate payments, chargebacks");
        state = null;
        save(payment);
    }

    private static void fillTimes() throws IOException, SQLException {
        try (var script = MovementsIT.class.getResourceAsStream(
                "/db/migration/V016__fill_times_of_captures_and_chargebacks.sql")) {
            DATABASE.executeAsOwner(new String(script.readAllBytes(), UTF_8));
        }
    }
}
