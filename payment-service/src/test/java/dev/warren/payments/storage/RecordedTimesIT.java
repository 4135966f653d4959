package dev.warren.payments.storage;

import static dev.warren.payments.Fixtures.LATER;
import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.START;
import static dev.warren.payments.Fixtures.TOTAL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.paging.Days;
import dev.warren.events.PaymentStep.Outcome;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Returns;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The database records captures and chargebacks from the columns that every release writes. */
@Tag("slow")
class RecordedTimesIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final Instant MONDAY = Instant.parse("2026-03-02T23:59:59.999Z");
    private static final Instant TUESDAY = MONDAY.plusMillis(1);
    private static final Instant WEDNESDAY = Instant.parse("2026-03-04T12:00:00Z");
    private static final PaymentInput TAKEN = Fixtures.capture(new CaptureAnswer.Taken("pi_1"));

    private @Nullable Payment state;

    @ParameterizedTest
    @MethodSource(StoredStates.EVERY_STATE)
    void only_a_captured_payment_is_a_sale(Payment payment) throws SQLException {
        save(Fixtures.anOrderCancelledBeforeItsPayment());
        save(payment);

        assertThat(captureTimes()).hasSize(isCaptured(payment) ? 1 : 0);
    }

    @ParameterizedTest
    @MethodSource(StoredStates.EVERY_STATE)
    void the_migration_finds_the_earlier_sales(Payment payment) throws Exception {
        save(payment);

        fillTimes();

        assertThat(captureTimes()).hasSize(isCaptured(payment) ? 1 : 0);
    }

    @Test
    void a_chargeback_in_another_currency_takes_the_whole_payment() throws SQLException {
        save(Fixtures.aCapturedPayment());
        dispute(MONDAY, Money.parse("USD 1.00"), Outcome.LOST);

        assertThat(Sql.select(DATABASE, "select from chargebacks where amount is null", _ -> true))
                .hasSize(1);
    }

    @Test
    void the_migration_takes_the_nearest_times_that_an_earlier_payment_has() throws Exception {
        apply(START, Fixtures.REQUESTED);
        apply(MONDAY, TAKEN);
        dispute(TUESDAY, TOTAL, Outcome.LOST);
        forgetTimes();
        fillTimes();
        assertThat(captureTimes()).containsExactly(MONDAY);
        assertThat(chargebackTimes()).containsExactly(TUESDAY);

        apply(WEDNESDAY, Fixtures.CANCELLED);
        forgetTimes();
        fillTimes();
        assertThat(captureTimes()).containsExactly(START);
    }

    @Test
    void the_migration_reaches_every_payment() throws Exception {
        save(Fixtures.after(Fixtures.aDisputedPayment(), Fixtures.dispute(Outcome.LOST)));
        DATABASE.executeAsOwner("""
                insert into payments
                select copy.* from payments, generate_series(1, 5001) as n, json_populate_record(payments,
                    json_build_object('order_id', md5('order' || n), 'payment_id', md5('payment' || n))) as copy""");

        fillTimes();

        assertThat(captureTimes()).hasSize(5002);
        assertThat(chargebackTimes()).hasSize(5002);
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

        assertThat(first).map(RecordedTimesIT::number).containsExactly(3L, 2L, 5L);
        assertThat(second).map(RecordedTimesIT::number).containsExactly(4L);
    }

    private static long number(PaymentSummary payment) {
        return payment.id().getLeastSignificantBits();
    }

    private static boolean isCaptured(Payment payment) {
        return (payment instanceof Payment.Unresolved it ? it.was() : payment) instanceof Payment.Captured;
    }

    private static List<Instant> captureTimes() throws SQLException {
        return Sql.select(
                DATABASE,
                "select captured_at from payments where captured_at is not null",
                it -> it.time("captured_at"));
    }

    private static List<Instant> chargebackTimes() throws SQLException {
        return Sql.select(DATABASE, "select lost_at from chargebacks", it -> it.time("lost_at"));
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
        try (var script = RecordedTimesIT.class.getResourceAsStream(
                "/db/migration/V016__fill_times_of_captures_and_chargebacks.sql")) {
            DATABASE.executeAsOwner(new String(script.readAllBytes(), UTF_8));
        }
    }
}
