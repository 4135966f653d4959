package dev.warren.payments.storage;

import static dev.warren.payments.Fixtures.LATER;
import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.Fixtures.START;
import static dev.warren.payments.Fixtures.aBill;
import static dev.warren.payments.storage.StoredStates.TEN;
import static dev.warren.payments.storage.StoredStates.awaitingFunds;
import static dev.warren.payments.storage.StoredStates.capturedIn;
import static dev.warren.payments.storage.StoredStates.inDashboard;
import static dev.warren.payments.storage.StoredStates.overtakenReturn;
import static dev.warren.payments.storage.StoredStates.shown;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentHolds;
import dev.warren.events.PaymentStep;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Answer;
import dev.warren.payments.domain.Asking;
import dev.warren.payments.domain.Bill;
import dev.warren.payments.domain.Owed;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.PaymentHoldsReply;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.DeadlinePassed;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.domain.Sender;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class PaymentStatesIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final String STEP = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    private static final Optional<UUID> ALL = Optional.empty();

    private final PaymentStates states = new PaymentStates();

    @AutoClose
    private final Connection connection = DATABASE.getConnection();

    PaymentStatesIT() throws SQLException {}

    @ParameterizedTest
    @MethodSource(StoredStates.EVERY_STATE)
    void a_state_is_loaded_as_it_was_inserted(Payment payment) throws SQLException {
        save(new Change<>(null, payment));

        assertThat(load(ORDER)).isEqualTo(Map.of(ORDER, payment));
    }

    @ParameterizedTest
    @MethodSource(StoredStates.EVERY_STATE)
    void a_state_is_loaded_as_it_was_updated(Payment payment) throws SQLException {
        var tombstone = Fixtures.anOrderCancelledBeforeItsPayment();
        save(new Change<>(null, tombstone));
        save(new Change<>(tombstone, payment));

        assertThat(load(ORDER)).isEqualTo(Map.of(ORDER, payment));
    }

    @Test
    void passed_deadlines_of_what_waits_for_the_provider_are_due_oldest_first() throws SQLException {
        OrderId late = new OrderId(new UUID(3, 3));
        save(new Change<>(null, capturingUntil(LATER, ORDER)));
        save(new Change<>(null, capturingUntil(START, late), STEP));
        save(new Change<>(null, capturingUntil(LATER.plusMillis(1), new OrderId(new UUID(4, 4)))));
        save(new Change<>(null, new Payment.Unresolved(capturingUntil(START, new OrderId(new UUID(5, 5))), LATER)));

        assertThat(states.due(connection, LATER, 10))
                .containsExactly(new DeadlinePassed(late), new DeadlinePassed(ORDER));
        assertThat(states.due(connection, LATER, 1)).containsExactly(new DeadlinePassed(late));
        assertThat(states.steps(connection, states.due(connection, LATER, 10)))
                .isEqualTo(Map.of(new DeadlinePassed(late), STEP));
    }

    @Test
    void the_usual_way_is_stored_as_earlier_releases_read_it() throws SQLException {
        Payment before = null;
        for (var it : List.of(
                Fixtures.aPaymentBeingCaptured(),
                Fixtures.aCapturedPayment(),
                Fixtures.aPaymentBeingRefunded(),
                Fixtures.aRefundedPayment())) {
            save(new Change<>(before, it));
            before = it;
            assertThat(Sql.select(connection, "select details from payments", row -> row.text("details")))
                    .containsOnlyNulls();
        }
    }

    static Stream<Arguments> holdsAndOpenPayments() {
        var captured = Fixtures.aCapturedPayment();
        var key = new UUID(0, 1);
        return Stream.of(
                Arguments.of(Fixtures.aPaymentWaitingFor(Stage.BANK), "none", true),
                Arguments.of(Fixtures.aDeclinedPayment(), "none", false),
                Arguments.of(captured, "none", false),
                Arguments.of(overtakenReturn(), "none", true),
                Arguments.of(
                        Fixtures.after(captured, new PaymentInput.RefundAsked(ORDER, key, Money.parse("EUR 42.49"))),
                        "none",
                        true),
                Arguments.of(
                        Fixtures.after(captured, new PaymentInput.RefundAsked(ORDER, key, null)), "refunded", true),
                Arguments.of(Fixtures.after(captured, Fixtures.refund(RefundStatus.PENDING)), "refunded", true),
                Arguments.of(Fixtures.after(captured, Fixtures.refund(RefundStatus.SUCCEEDED)), "refunded", false),
                Arguments.of(Fixtures.after(captured, Fixtures.refund(RefundStatus.FAILED)), "refunded", true),
                Arguments.of(Fixtures.after(captured, Fixtures.refund(RefundStatus.CANCELLED)), "none", false),
                Arguments.of(Fixtures.aRefundThatNobodyAnswered(), "refunded", true),
                Arguments.of(Fixtures.aDisputedPayment(), "disputed", true),
                Arguments.of(Fixtures.after(captured, Fixtures.dispute(PaymentStep.Outcome.LOST)), "disputed", false),
                Arguments.of(Fixtures.after(captured, Fixtures.dispute(PaymentStep.Outcome.WON)), "none", false));
    }

    @ParameterizedTest
    @MethodSource("holdsAndOpenPayments")
    void a_payment_holds_its_order_while_its_money_is_gone_and_is_open_while_money_may_move(
            Payment payment, String hold, boolean isOpen) throws SQLException {
        save(new Change<>(null, payment));
        var payments = new Payments(DATABASE);
        List<UUID> order = List.of(ORDER.value());

        PaymentHolds.Found found = payments.holds(order);
        assertThat(found.refunded()).isEqualTo(hold.equals("refunded") ? order : List.of());
        assertThat(found.disputed()).isEqualTo(hold.equals("disputed") ? order : List.of());
        assertThat(payments.openOrders(Fixtures.USER.value(), 10)).isEqualTo(isOpen ? order : List.of());
        assertThat(payments.openOrders(UUID.randomUUID(), 10)).isEmpty();
    }

    @Test
    void a_return_that_waits_for_a_decision_is_listed_and_order_service_learns_of_the_unassigned_money()
            throws SQLException {
        save(new Change<>(null, overtakenReturn()));
        var payments = new Payments(DATABASE);

        assertThat(payments.needingSomebody(ALL, ALL, 10)).hasSize(1);
        assertThat(payments.needingSomebody(Optional.of(new UUID(1, 1)), ALL, 10))
                .isEmpty();
        assertThat(payments.holds(List.of(ORDER.value())).unassigned())
                .containsExactly(new PaymentHolds.Unassigned(ORDER.value(), TEN));
    }

    @Test
    void a_refund_that_waits_for_the_balance_is_listed_with_its_amount() throws SQLException {
        save(new Change<>(null, awaitingFunds()));

        assertThat(new Payments(DATABASE).needingSomebody(ALL, ALL, 10))
                .flatMap(PaymentSummary::owed)
                .containsExactly(new Owed("re_1", TEN, Owed.OwedCause.BALANCE_TOO_LOW, List.of()));
    }

    @Test
    void only_a_payment_of_the_other_mode_is_held() {
        for (Mode stored : new Mode[] {Mode.LIVE, Mode.TEST, null}) {
            assertThat(PaymentHoldsReply.of(List.of(capturedIn(stored)), Mode.LIVE)
                            .otherMode())
                    .hasSize(stored == Mode.TEST ? 1 : 0);
        }
    }

    @Test
    void the_withdrawn_refund_of_an_earlier_release_is_listed_behind_rows_that_owe_nothing() throws SQLException {
        String key = "refund-" + ORDER + "-" + new UUID(0, 1);
        save(new Change<>(
                null,
                Fixtures.after(
                        Fixtures.aCapturedPayment(), shown(new Refund(key, TEN, RefundStatus.WITHDRAWN, null)))));
        for (int i = 1; i <= 3; i++) {
            var order = new OrderId(new UUID(0, i));
            var request = new PaymentInput.PaymentRequested(order, Fixtures.USER, Fixtures.TOTAL, "pm_card_visa");
            var later = new Payment.Captured(Bill.of(request, LATER), "pi_" + i, Answer.first(LATER));
            var cancelled = Returns.of(new Refund("re_" + i, TEN, RefundStatus.CANCELLED, "re_" + i));
            save(new Change<>(null, Fixtures.after(later, new PaymentInput.RefundAnswered(order, cancelled))));
        }
        forgetWhatEarlierReleasesDoNotStore();
        var payments = new Payments(DATABASE);

        assertThat(payments.needingSomebody(ALL, ALL, 2))
                .map(PaymentSummary::orderId)
                .containsExactly(ORDER.value());
        assertThat(payments.openOrders(Fixtures.USER.value(), 2)).containsExactly(ORDER.value());
    }

    @Test
    void the_stored_return_of_an_earlier_release_is_held_only_by_money_that_goes_back_later() throws SQLException {
        save(new Change<>(null, Fixtures.after(overtakenReturn(), Fixtures.dispute(null))));
        forgetWhatEarlierReleasesDoNotStore();
        Payment stored = load(ORDER).get(ORDER);
        PaymentInput won = Fixtures.dispute(PaymentStep.Outcome.WON);

        assertThat(PaymentStatus.of(Fixtures.after(stored, won))).isEqualTo(PaymentStatus.REFUNDING);
        save(new Change<>(stored, Fixtures.after(stored, inDashboard("re_2"))));
        assertThat(Fixtures.owed(Fixtures.after(load(ORDER).get(ORDER), won)))
                .containsExactly("return-1 EUR 10.00 UNASSIGNED_MONEY [DECIDE]");
    }

    @Test
    void a_cancellation_that_an_earlier_release_held_for_an_inquiry_is_listed_and_not_sent() throws SQLException {
        save(new Change<>(null, Fixtures.after(Fixtures.aDisputedPayment(), Fixtures.CANCELLED)));
        var inquiry = new Dispute("dispute-reference", Fixtures.TOTAL, LATER, null, null, null, true);
        var news = new PaymentInput.RefundAnswered(ORDER, new Returns(List.of(), List.of(inquiry)));
        assertThat(Fixtures.after(load(ORDER).get(ORDER), news).captured().left())
                .isEqualTo(Money.parse("EUR 0"));

        forgetWhatEarlierReleasesDoNotStore();
        Payment held = Fixtures.after(load(ORDER).get(ORDER), news);

        assertThat(Fixtures.owed(held)).containsExactly("cancellation EUR 42.50 EARLIER_RELEASE [REFUND, REPAID]");
        Sender operator =
                Fixtures.operator(null, ExpectedVersion.of(held.captured().version()));
        assertThat(Fixtures.owed(Fixtures.after(held, new PaymentInput.RepaymentRecorded(ORDER, operator))))
                .isEmpty();
        assertThat(PaymentStatus.of(Fixtures.after(held, Fixtures.dispute(PaymentStep.Outcome.WON))))
                .isEqualTo(PaymentStatus.REFUNDING);
    }

    @Test
    void a_change_by_an_earlier_release_raises_the_version_and_lists_the_payment() throws SQLException {
        save(new Change<>(null, Fixtures.aCapturedPayment()));

        Sql.update(connection, "update payments set status = 'REFUND_FAILED', is_cancelled = true");

        assertThat(new Payments(DATABASE).needingSomebody(ALL, ALL, 10))
                .map(PaymentSummary::version)
                .containsExactly(2L);
    }

    private void forgetWhatEarlierReleasesDoNotStore() throws SQLException {
        Sql.update(
                connection,
                "update payments set needs_operator = null, return_details = null, is_cancellation_inherited = null");
    }

    private static Capturing capturingUntil(Instant deadline, OrderId order) {
        return new Capturing(aBill(order), false, new Asking(START, 1, deadline));
    }

    private void save(Change<Payment> change) throws SQLException {
        states.save(connection, List.of(change));
    }

    private Map<OrderId, Payment> load(OrderId... orders) throws SQLException {
        return states.load(
                connection,
                Stream.of(orders).<PaymentInput>map(DeadlinePassed::new).toList());
    }
}
