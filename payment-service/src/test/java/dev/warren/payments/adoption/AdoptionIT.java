package dev.warren.payments.adoption;

import static dev.warren.payments.Fixtures.TOTAL;
import static dev.warren.payments.Fixtures.USER;
import static dev.warren.payments.domain.PaymentStatus.AWAITING_CUSTOMER;
import static dev.warren.payments.domain.PaymentStatus.CAPTURED;
import static dev.warren.payments.domain.PaymentStatus.CAPTURING;
import static dev.warren.payments.domain.PaymentStatus.DISPUTED;
import static dev.warren.payments.domain.PaymentStatus.REFUNDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderId;
import dev.warren.events.ReturnedUnits;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.local.stripe.StripeGate.Luck;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.ForgetfulProvider;
import dev.warren.payments.domain.Owed;
import dev.warren.payments.domain.Owed.OwedCause;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput.DecisionMade;
import dev.warren.payments.domain.PaymentInput.ItemsReturned;
import dev.warren.payments.domain.PaymentInput.MethodChosen;
import dev.warren.payments.domain.PaymentInput.OrderCancelled;
import dev.warren.payments.domain.PaymentInput.PaymentRequested;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.PaymentInput.Signalled;
import dev.warren.payments.domain.Sender;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.storage.PaymentStates;
import dev.warren.payments.storage.PaymentSummary;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.joda.money.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AdoptionIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final String HASH = "c".repeat(64);
    private static final String VISA = "pm_card_visa";
    private static final String CREATE = "POST /v1/payment_intents";
    private static final String LIST = "GET /v1/payment_intents";
    private static final String RETURNED = "EARLIER_PAYMENT_RETURNED";
    private static final String MISMATCH = "EARLIER_PAYMENT_MISMATCH";
    private static final Duration TWO_DAYS = Duration.ofDays(2);

    private final RestorableShop shop = new RestorableShop(DATABASE);
    private final OrderId order = shop.newOrder();

    private PaymentSummary pay(OrderId order, String method) {
        return shop.submit(new PaymentRequested(order, USER, TOTAL, method, null, HASH));
    }

    private PaymentSummary repeatCheckout() {
        return pay(shop.newOrder(), VISA);
    }

    private PaymentSummary retry(PaymentSummary payment) {
        return shop.submit(new RetryAsked(new OrderId(payment.orderId())));
    }

    private void givenOtherPayments(int count) {
        for (int i = 0; i < count; i++) {
            shop.provider.capture(new Charge(shop.newOrder(), USER, TOTAL, VISA, 1, null));
        }
    }

    @ParameterizedTest
    @CsvSource({"pm_card_visa, 5", "ctoken_card_visa_1, 3"})
    void an_ordinary_charge_makes_no_further_call_with_a_hash_or_after_a_restore(String method, int calls)
            throws SQLException {
        shop.restore();
        shop.submit(new PaymentRequested(shop.newOrder(), USER, TOTAL, VISA));
        assertThat(shop.requests).containsOnlyOnce(LIST).hasSize(1 + 5);
        shop.requests.clear();

        assertThat(pay(shop.newOrder(), method).status()).isEqualTo(CAPTURED);

        assertThat(shop.requests).hasSize(calls);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "100, true", "100, false"})
    void a_payment_whose_key_is_forgotten_is_found_by_list_or_search(int newer, boolean canSearch) {
        String intent = pay(order, VISA).captureReference();
        givenOtherPayments(newer);
        shop.lose(TWO_DAYS);
        shop.canSearch = canSearch;

        assertThat(pay(order, VISA).captureReference()).isEqualTo(intent);

        assertThat(shop.requests).allMatch(it -> it.startsWith("GET"));
    }

    private PaymentSummary givenHeldBehindTooManyPages() {
        givenOtherPayments(21);
        shop.lose(TWO_DAYS);
        shop.canSearch = false;
        shop.pageSize = 1;
        var held = pay(order, VISA);
        assertThat(held.reason()).isEqualTo("CAPTURE_UNKNOWN");
        shop.requests.clear();
        return held;
    }

    @Test
    void a_retry_without_search_reads_the_whole_list_and_adopts_the_payment() {
        String intent = pay(order, VISA).captureReference();
        var held = givenHeldBehindTooManyPages();

        assertThat(retry(held).captureReference()).isEqualTo(intent);

        assertThat(shop.ledger()).containsExactly(4250L);
    }

    @Test
    void a_retry_without_search_charges_only_if_it_has_read_the_list_to_its_end() {
        var held = givenHeldBehindTooManyPages();
        shop.luck = request -> shop.requests.size() == 30 ? Luck.TOO_MANY : Luck.NONE;

        assertThat(retry(held).status()).isEqualTo(CAPTURING);
        assertThat(shop.retryAtDeadline(order).reason()).isEqualTo("CAPTURE_UNKNOWN");
        assertThat(shop.requests).doesNotContain(CREATE);

        assertThat(retry(held).status()).isEqualTo(CAPTURED);
        assertThat(shop.ledger()).containsExactly(4250L);
    }

    @Test
    void an_old_order_that_was_never_paid_is_charged() {
        shop.lose(TWO_DAYS);

        assertThat(pay(order, VISA).status()).isEqualTo(CAPTURED);
    }

    @Test
    void a_request_without_the_hash_and_one_with_it_share_their_keys() {
        shop.submit(new PaymentRequested(order, USER, TOTAL, VISA));
        shop.lose(Duration.ofSeconds(1));

        assertThat(pay(order, VISA).status()).isEqualTo(CAPTURED);
        assertThat(shop.ledger()).containsExactly(4250L);
    }

    @Test
    void a_payment_that_was_created_after_a_500_is_found_before_the_search_knows_it() {
        shop.luck = request -> shop.requests.size() == 1 ? Luck.FAILS_BEFORE : Luck.NONE;
        pay(order, VISA);
        assertThat(shop.retryAtDeadline(order).status()).isEqualTo(CAPTURED);
        shop.lose(Duration.ofSeconds(1));

        assertThat(pay(order, VISA).status()).isEqualTo(CAPTURED);
        assertThat(shop.ledger()).containsExactly(4250L);
    }

    @ParameterizedTest
    @CsvSource({
        "ctoken_card_chargeDeclined_1, ctoken_card_chargeDeclined_2, ctoken_card_visa_3",
        "pm_card_chargeDeclined, pm_card_chargeDeclinedInsufficientFunds, pm_card_visa"
    })
    void an_attempt_whose_number_was_lost_can_have_another_method(String first, String lost, String next)
            throws SQLException {
        pay(order, first);
        Payment backup = shop.payments.get(order);
        shop.submit(new MethodChosen(order, lost));
        shop.restore();
        shop.payments.put(order, backup);

        assertThat(shop.submit(new MethodChosen(order, next)).status()).isEqualTo(CAPTURED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 48})
    void a_refunded_payment_is_held_and_then_adopted_with_its_refund_which_is_not_repeated(int hours) {
        var refund = new RefundAsked(order, UUID.randomUUID(), Money.parse("EUR 10"));
        pay(order, VISA);
        shop.submit(refund);
        shop.lose(Duration.ofHours(hours));

        var held = pay(order, VISA);
        assertThat(held.reason()).isEqualTo(RETURNED);
        assertThat(retry(held).refunds()).hasSize(1);
        shop.submit(refund);

        assertThat(shop.ledger()).containsExactly(4250L, -1000L);
    }

    @Test
    void a_return_whose_first_refund_was_withdrawn_is_not_refunded_again_after_a_restore() throws SQLException {
        var items = returned(order, 1);
        pay(order, "pm_card_createDispute");
        Payment backup = shop.payments.get(order);
        shop.books.decide(shop.submit(items).disputes().getFirst().reference(), true);
        shop.now = shop.now.plusSeconds(1);
        shop.submit(new Signalled(order, true));
        assertThat(shop.ledger()).containsExactly(4250L, -1000L);
        shop.restore();
        shop.payments.put(order, backup);

        assertThat(shop.submit(items).status()).isEqualTo(CAPTURED);

        assertThat(shop.ledger()).containsExactly(4250L, -1000L);
    }

    @Test
    void a_repeated_checkout_does_not_refund_the_lost_orders_return_again() throws SQLException {
        pay(order, VISA);
        shop.submit(returned(order, 1));
        shop.restore();
        OrderId repeated = shop.newOrder();
        retry(pay(repeated, VISA));

        shop.submit(returned(repeated, 1));

        assertThat(shop.ledger()).containsExactly(4250L, -1000L);
    }

    @Test
    void a_new_return_is_not_settled_by_the_refund_of_a_lost_one_with_its_number() throws SQLException {
        pay(order, VISA);
        Payment backup = shop.payments.get(order);
        shop.submit(returned(order, 1));
        shop.restore();
        shop.payments.put(order, backup);

        PaymentSummary waiting = shop.submit(returned(order, 2));

        assertThat(waiting.owed()).extracting(Owed::cause).containsExactly(OwedCause.UNASSIGNED_MONEY);
        shop.submit(new DecisionMade(order, "return-1", Money.parse("EUR 10"), Sender.UNKNOWN));
        assertThat(shop.ledger()).containsExactly(4250L, -1000L, -1000L);
    }

    @Test
    void a_refund_in_the_dashboard_whose_webhook_is_late_stops_the_refund_of_a_return() {
        shop.books.refundInDashboard(pay(order, VISA).captureReference(), 1000);

        PaymentSummary waiting = shop.submit(returned(order, 1));

        assertThat(waiting.owed()).extracting(Owed::cause).containsExactly(OwedCause.UNASSIGNED_MONEY);
        assertThat(shop.ledger()).containsExactly(4250L, -1000L);
    }

    /** Returns the order's first return, which is of one unit of this line. */
    private static ItemsReturned returned(OrderId order, int line) {
        Money worth = Money.parse("EUR 10");
        var items = List.of(new ReturnedUnits(line, "TEA", 1, true, worth));
        return new ItemsReturned(order, USER, TOTAL, 1, worth, items, worth.multipliedBy(0));
    }

    @Test
    void a_disputed_payment_is_held() {
        pay(order, "pm_card_createDispute");
        shop.lose(TWO_DAYS);

        var held = pay(order, "pm_card_createDispute");

        assertThat(held.reason()).isEqualTo(RETURNED);
        assertThat(retry(held).status()).isEqualTo(DISPUTED);
    }

    @Test
    void the_refund_of_a_cancellation_needs_no_operator_once_the_order_is_cancelled_again() {
        var cancellation = new OrderCancelled(order, USER, TOTAL);
        pay(order, VISA);
        shop.submit(cancellation);
        shop.lose(TWO_DAYS);

        assertThat(pay(order, VISA).reason()).isEqualTo(RETURNED);
        assertThat(shop.submit(cancellation).status()).isEqualTo(REFUNDED);
        assertThat(shop.ledger()).containsExactly(4250L, -4250L);
    }

    /** The backup has a payment that waits for 3-D Secure, which the customer completed in the lost period. */
    private void givenLostAuthentication(Consumer<String> afterwards) throws SQLException {
        String intent = pay(order, "pm_card_threeDSecure2Required").captureReference();
        Payment backup = shop.payments.get(order);
        shop.books.decide(intent, true);
        shop.submit(new Signalled(order, false));
        afterwards.accept(intent);
        shop.restore();
        shop.payments.put(order, backup);
    }

    @Test
    void a_payment_that_was_unfinished_in_the_backup_is_captured_if_no_money_went_back() throws SQLException {
        givenLostAuthentication(intent -> {});

        assertThat(shop.retryAtDeadline(order).status()).isEqualTo(CAPTURED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 48})
    void a_payment_that_was_unfinished_in_the_backup_and_refunded_since_is_held_until_a_retry(int hours)
            throws SQLException {
        givenLostAuthentication(intent -> shop.books.refundInDashboard(intent, 1000));
        shop.now = shop.now.plus(Duration.ofHours(hours));

        var held = shop.submit(new Signalled(order, false));
        assertThat(held.reason()).isEqualTo(RETURNED);

        var adopted = retry(held);
        assertThat(adopted.status()).isEqualTo(CAPTURED);
        assertThat(adopted.refunds()).hasSize(1);
        assertThat(shop.ledger()).containsExactly(4250L, -1000L);
    }

    @Test
    void a_payment_that_was_unfinished_in_the_backup_and_cancelled_since_is_held_until_it_is_cancelled_again()
            throws SQLException {
        var cancellation = new OrderCancelled(order, USER, TOTAL);
        givenLostAuthentication(intent -> shop.submit(cancellation));

        assertThat(shop.retryAtDeadline(order).reason()).isEqualTo(RETURNED);
        assertThat(shop.submit(cancellation).status()).isEqualTo(REFUNDED);
        assertThat(shop.ledger()).containsExactly(4250L, -4250L);
    }

    @Test
    void a_provider_that_cannot_search_charges_an_old_order_only_after_a_review() {
        var provider = new ForgetfulProvider(() -> shop.now, false, false);
        shop.provider = provider;
        shop.lose(TWO_DAYS);

        var held = pay(order, VISA);
        assertThat(held.reason()).isEqualTo("CAPTURE_UNKNOWN");
        assertThat(provider.captures()).isZero();

        assertThat(retry(held).status()).isEqualTo(CAPTURED);
    }

    @Test
    void a_repeated_checkout_waits_for_the_whole_list_and_adopts_the_lost_payment() throws SQLException {
        String intent = pay(order, VISA).captureReference();
        givenOtherPayments(100);
        shop.restore();
        shop.luck = request -> shop.requests.size() == 2 ? Luck.TOO_MANY : Luck.NONE;
        OrderId repeated = shop.newOrder();

        assertThat(pay(repeated, VISA).status()).isEqualTo(CAPTURING);
        assertThat(shop.retryAtDeadline(repeated).captureReference()).isEqualTo(intent);

        assertThat(shop.requests)
                .doesNotContain(CREATE)
                .filteredOn(LIST::equals)
                .hasSize(3);
        shop.submit(new OrderCancelled(repeated, USER, TOTAL));
        assertThat(shop.ledger()).containsExactly(4250L, -4250L);
    }

    @Test
    void a_repeated_checkout_continues_the_lost_authentication() throws SQLException {
        String intent = pay(order, "ctoken_card_threeDSecure2Required_1").captureReference();
        shop.restore();
        OrderId repeated = shop.newOrder();

        assertThat(pay(repeated, "ctoken_card_threeDSecure2Required_1").status())
                .isEqualTo(AWAITING_CUSTOMER);
        shop.books.decide(intent, true);

        assertThat(shop.submit(new Signalled(repeated, false)).status()).isEqualTo(CAPTURED);
        assertThat(shop.ledger()).containsExactly(4250L);
    }

    @Test
    void a_repeated_checkout_whose_lost_payment_was_declined_is_charged() throws SQLException {
        pay(order, "pm_card_chargeDeclined");
        shop.restore();

        assertThat(repeatCheckout().status()).isEqualTo(CAPTURED);
    }

    @Test
    void a_checkout_with_another_amount_is_charged_only_after_the_lost_payment_is_refunded() throws SQLException {
        String intent = pay(order, VISA).captureReference();
        shop.restore();

        var held = shop.submit(new PaymentRequested(shop.newOrder(), USER, Money.parse("EUR 50"), VISA, null, HASH));
        assertThat(held.reason()).isEqualTo(MISMATCH);
        assertThat(retry(held).reason()).isEqualTo(MISMATCH);
        shop.books.refundInDashboard(intent, 4250);

        assertThat(retry(held).status()).isEqualTo(CAPTURED);
        assertThat(shop.ledger()).containsExactly(4250L, -4250L, 5000L);
    }

    @Test
    void a_lost_payment_pays_for_one_order() throws SQLException {
        pay(order, VISA);
        shop.restore();
        assertThat(repeatCheckout().status()).isEqualTo(CAPTURED);

        assertThat(pay(order, VISA).reason()).isEqualTo(MISMATCH);
    }

    @Test
    void a_payment_that_a_lost_order_still_has_is_not_adopted() throws SQLException {
        pay(order, VISA);
        try (var connection = DATABASE.getConnection()) {
            new PaymentStates().save(connection, List.of(new Change<>(null, shop.payments.get(order))));
        }
        shop.restore();

        assertThat(repeatCheckout().reason()).isEqualTo(MISMATCH);
    }

    @Test
    void a_lost_payment_that_is_about_to_be_refunded_is_not_adopted() throws SQLException {
        String intent = pay(order, VISA).captureReference();
        shop.restore();
        String claim = "insert into lost_payments (reference, order_id, refund_claimed_at) values (?, ?, now())";
        Sql.transact(DATABASE, it -> Sql.update(it, claim, intent, order.value()));

        var held = repeatCheckout();

        assertThat(held.reason()).isEqualTo(RETURNED);
        assertThat(retry(held).reason()).isEqualTo(RETURNED);
    }
}
