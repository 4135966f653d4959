package dev.warren.system.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.local.stripe.StripeGate.Luck;
import dev.warren.system.admin.StripeShop.Paid;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Violation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The comparison with Stripe, as {@code reconcile} and {@code check} report it. */
@WithBrokerAndDatabase
@Tag("slow")
class ReconcileIT {
    private static final String VISA = "pm_card_visa";
    private static final Duration UNTIL_NEWS_IS_OLD = Duration.ofMinutes(7);

    @AutoClose
    private StripeShop shop;

    private Map<String, String> variables;
    private Predicate<String> operator = question -> false;
    private StringWriter output = new StringWriter();

    @BeforeEach
    void create(DataSource orders, DataSource payments) throws Exception {
        shop = new StripeShop(orders, payments);
        variables = shop.variables();
    }

    private int reconcile(String... arguments) {
        output = new StringWriter();
        var command = new ReconcileCommand();
        new CommandLine(command)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(Writer.nullWriter()))
                .parseArgs(arguments);
        try (var records = shop.records()) {
            return command.reconcile(records, variables, shop.clock(), () -> operator);
        }
    }

    private List<Violation> check() {
        output = new StringWriter();
        var found = new ArrayList<Violation>();
        try (var records = shop.records()) {
            StripeCheck.run(
                    records,
                    variables,
                    shop.clock(),
                    found::add,
                    new PrintWriter(output),
                    new PrintWriter(Writer.nullWriter()));
        }
        return found;
    }

    /** The kind and the PaymentIntent or order of each difference. */
    private List<String> differences() {
        return output.toString()
                .lines()
                .filter(line -> line.contains(". Stripe has "))
                .map(line -> line.replaceFirst("[,.] .*", ""))
                .toList();
    }

    @Test
    void a_healthy_shop_has_no_difference_and_costs_a_request_for_each_page() throws Exception {
        Paid refunded = shop.paid("CANCELLED", VISA);
        for (int i = 0; i < 110; i++) {
            shop.paid();
        }
        shop.inPayments(
                "update payments set status = 'REFUNDED', is_cancelled = true, refund_reference = ? where order_id = ?",
                shop.refund(refunded.order(), refunded.intent()),
                refunded.order());
        shop.stripe.books().refundInDashboard(shop.charge(null, VISA), 100);
        shop.charge("4711", VISA);
        shop.charge(UUID.randomUUID(), VISA);
        shop.payment(shop.order("CONFIRMED"), "CAPTURED", "sim_1");
        var requests = new AtomicInteger();
        shop.stripe.luck(request -> requests.incrementAndGet() == 4 ? Luck.TOO_MANY : Luck.NONE);

        assertThat(reconcile()).isZero();

        assertThat(output.toString())
                .contains("(7 days)", "another provider, and not compared: 1")
                .contains("payments 111, in progress 0, of other systems 3, differences 0");
        assertThat(requests)
                .as("two pages of payments, one each of refunds and disputes, one retry")
                .hasValue(5);
    }

    @Test
    void work_in_progress_is_no_difference_until_the_shop_should_have_learnt_of_it() throws Exception {
        shop.charge(shop.order("CREDIT_RESERVED"), VISA);
        UUID capturing = shop.order("CREDIT_RESERVED");
        shop.payment(capturing, "CAPTURING", shop.charge(capturing, VISA));
        Paid refunding = shop.paid("CANCELLED", VISA);
        shop.refund(refunding.order(), refunding.intent());
        shop.inPayments(
                "update payments set status = 'REFUNDING', is_cancelled = true where order_id = ?", refunding.order());
        Paid inDashboard = shop.paid();
        String refund =
                shop.stripe.books().refundInDashboard(inDashboard.intent(), 250).orElseThrow();

        assertThat(reconcile()).isZero();
        assertThat(output.toString()).contains("payments 4, in progress 4");

        shop.pass(UNTIL_NEWS_IS_OLD);
        assertThat(reconcile()).isOne();
        assertThat(differences()).containsExactly("Different refund: " + inDashboard.intent());

        shop.inPayments(
                "update payments set details = ? where order_id = ?", """
                {"returns":{"refunds":[{"key":"%1$s","amount":{"amount":"2.50","currency":"EUR"},"status":"SUCCEEDED",
                 "reference":"%1$s"}],"disputes":[]},"sequence":2,"returnedMinor":250}""".formatted(refund), inDashboard.order());
        assertThat(reconcile()).isZero();
    }

    @Test
    void each_difference_is_listed_once_and_breaks_a_money_rule() throws Exception {
        Paid earlier = shop.paid();
        shop.pass(Duration.ofDays(8));
        shop.stripe.books().refundInDashboard(earlier.intent(), 100);
        Paid disputed = shop.paid("CONFIRMED", "pm_card_createDispute");
        Paid twice = shop.paid();
        String second = shop.charge(twice.order(), VISA);
        Paid kept = shop.paid("CANCELLED", VISA);
        Paid claimed = shop.paid("CANCELLED", VISA);
        shop.inPayments(
                "update payments set status = 'REFUNDED', refund_reference = 're_1' where order_id = ?",
                claimed.order());
        Paid cheaper = shop.paid();
        shop.inPayments("update payments set amount_minor = 1000 where order_id = ?", cheaper.order());
        Paid unfinished = shop.paid("CONFIRMED", "pm_card_threeDSecure2Required");
        UUID unpaid = shop.order("CONFIRMED");
        shop.payment(shop.order("CONFIRMED"), "CAPTURED", "pi_OfSandbox");
        shop.pass(UNTIL_NEWS_IS_OLD);

        assertThat(reconcile()).isOne();
        assertThat(differences())
                .containsExactlyInAnyOrder(
                        "Different refund: " + earlier.intent(),
                        "Different dispute: " + disputed.intent(),
                        "Payment not recorded: " + second,
                        "Order not refunded: " + kept.intent(),
                        "Different refund: " + claimed.intent(),
                        "Different amount: " + cheaper.intent(),
                        "Different status: " + unfinished.intent(),
                        "Order not paid: order " + unpaid,
                        "Payment not at Stripe: pi_OfSandbox");
        assertThat(reconcile("--to", StripeShop.START.plusSeconds(60).toString()))
                .isOne();
        assertThat(differences()).containsExactly("Different refund: " + earlier.intent());

        assertThat(check())
                .extracting(Violation::invariant, it -> UUID.fromString(it.which()))
                .containsExactlyInAnyOrder(
                        tuple(Invariant.I5, cheaper.order()),
                        tuple(Invariant.I5, unpaid),
                        tuple(Invariant.I6, earlier.order()),
                        tuple(Invariant.I6, disputed.order()),
                        tuple(Invariant.I6, twice.order()),
                        tuple(Invariant.I6, claimed.order()),
                        tuple(Invariant.I6, unfinished.order()),
                        tuple(Invariant.I8, kept.order()));
        assertThat(output.toString()).contains("such as those of a sandbox: 1");
    }

    @Test
    void only_confirmed_payments_of_a_lost_period_that_no_order_adopted_are_refunded() throws Exception {
        String beforeBackup = shop.charge(shop.newId(), VISA);
        shop.pass(Duration.ofMinutes(1));
        Instant restoredTo = shop.clock().instant();
        String confirmed = shop.charge(shop.newId(), VISA);
        String declined = shop.charge(shop.newId(), VISA);
        String adopted = shop.charge(shop.newId(), VISA);
        String adoptedMeanwhile = shop.charge(shop.newId(), VISA);
        String waiting = shop.charge(shop.newId(), "pm_card_threeDSecure2Required");
        shop.stripe.books().refundInDashboard(shop.charge(shop.newId(), VISA), 1250);
        shop.stripe.books().refundInDashboard(confirmed, 250);
        assertThatThrownBy(() -> reconcile("--refund")).hasMessageContaining("no restore is recorded");
        shop.recordRestore(restoredTo);
        assertThatThrownBy(() -> reconcile("--refund")).hasMessageContaining("has not migrated");
        shop.upgrade();
        shop.pass(Duration.ofHours(1));
        shop.payment(shop.order("CONFIRMED"), "CAPTURED", adopted);
        String afterRestore = shop.charge(shop.newId(), VISA);
        assertThat(check()).isEmpty();
        assertThat(output.toString()).contains("that a restore lost: 6.");

        var questions = new ArrayList<String>();
        operator = question -> {
            questions.add(question);
            if (question.contains(adoptedMeanwhile + " ")) {
                adopt(adoptedMeanwhile);
            }
            return !question.contains(declined + " ");
        };
        assertThat(reconcile("--refund")).isOne();

        assertThat(output.toString()).contains("a restore lost the time from " + restoredTo);
        assertThat(differences())
                .extracting(it -> it.replace("Payment without an order: ", ""))
                .containsExactly(afterRestore, waiting, adoptedMeanwhile, declined, confirmed, beforeBackup);
        assertThat(questions).hasSize(3).first().asString().startsWith("Refund EUR 10.00 of " + confirmed);
        assertThat(shop.stripe.books().lines())
                .filteredOn(it -> it.kind().equals("REFUND") && it.amount() != -1250)
                .extracting(StripeBooks.Line::intent, StripeBooks.Line::amount)
                .containsExactly(tuple(confirmed, -250L), tuple(confirmed, -1000L));
        assertThat(shop.stripe.books().lines())
                .filteredOn(it -> it.amount() == -1250)
                .hasSize(1);

        questions.clear();
        reconcile("--refund");
        assertThat(questions).singleElement().asString().contains(declined);
    }

    @Test
    void a_second_restore_does_not_hide_the_payments_that_the_first_one_lost() throws Exception {
        Instant restoredTo = shop.clock().instant();
        String first = shop.charge(shop.newId(), VISA);
        shop.recordRestore(restoredTo);
        shop.pass(Duration.ofDays(1));
        restoredTo = shop.clock().instant();
        String second = shop.charge(shop.newId(), VISA);
        shop.recordRestore(restoredTo);

        assertThat(reconcile()).isOne();

        assertThat(differences())
                .containsExactly("Payment without an order: " + second, "Payment without an order: " + first);
    }

    @Test
    void a_lost_payment_of_a_restored_order_is_refunded_once_that_order_is_cancelled() throws Exception {
        shop.charge(shop.order("CANCELLED"), VISA);
        shop.pass(Duration.ofMinutes(1));
        Instant restoredTo = shop.clock().instant();
        UUID cancelled = shop.order("CANCELLED");
        String lost = shop.charge(cancelled, VISA);
        shop.payment(cancelled, "TOMBSTONE", null);
        String adoptedMeanwhile = shop.charge(shop.order("CANCELLED"), VISA);
        shop.charge(shop.order("CANCELLED"), "pm_card_createDispute");
        shop.charge(shop.order("CANCELLED"), "pm_card_threeDSecure2Required");
        shop.charge(shop.order("CONFIRMED"), VISA);
        shop.charge(shop.paid("CANCELLED", VISA).order(), VISA);
        shop.charge(shop.order("CREDIT_RESERVED"), VISA);
        reconcile();
        assertThat(output.toString()).contains("in progress 1").doesNotContain("Run reconcile again");
        shop.recordRestore(restoredTo);
        shop.upgrade();

        var questions = new ArrayList<String>();
        operator = question -> {
            questions.add(question);
            if (question.contains(adoptedMeanwhile + " ")) {
                adopt(adoptedMeanwhile);
            }
            return true;
        };
        reconcile("--refund");

        assertThat(questions).hasSize(2).first().asString().endsWith("for the cancelled order " + cancelled + "?");
        assertThat(shop.stripe.books().lines())
                .filteredOn(it -> it.kind().equals("REFUND"))
                .extracting(StripeBooks.Line::intent, StripeBooks.Line::amount)
                .containsExactly(tuple(lost, -1250L));
        assertThat(output.toString()).contains("Run reconcile again when their orders have ended");
        reconcile();
        assertThat(differences()).doesNotContain("Payment not recorded: " + lost);
    }

    @Test
    void a_payment_that_is_held_with_its_reference_is_listed_but_breaks_no_money_rule() throws Exception {
        UUID order = shop.order("CREDIT_RESERVED");
        String intent = shop.charge(order, VISA);
        shop.stripe.books().refundInDashboard(intent, 250);
        shop.payment(order, "UNRESOLVED", intent);
        shop.inPayments("update payments set reason = 'EARLIER_PAYMENT_RETURNED'");
        shop.pass(UNTIL_NEWS_IS_OLD);
        shop.recordRestore(shop.clock().instant());

        assertThat(reconcile()).isOne();
        assertThat(differences()).containsExactly("Payment held: " + intent);
        assertThat(check()).isEmpty();
    }

    private void adopt(String intent) {
        try {
            shop.inPayments(
                    "insert into lost_payments (reference, order_id, adopted_by) values (?, gen_random_uuid(), ?)",
                    intent,
                    shop.order("CREDIT_RESERVED"));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void without_access_to_stripe_nothing_is_judged() throws Exception {
        variables = Map.of();
        assertThat(reconcile()).isZero();
        assertThat(output.toString()).contains("nothing to compare");

        shop.paid("CANCELLED", VISA);
        assertThatThrownBy(this::reconcile).hasMessageStartingWith("STRIPE_SETTINGS");

        variables = shop.variables();
        shop.stripe.luck(request -> Luck.FORBIDDEN);
        assertThatThrownBy(this::reconcile).hasMessageStartingWith("STRIPE_KEY_REFUSED");
        assertThat(check()).isEmpty();
        assertThat(output.toString()).startsWith("Not checked: I5, I6 and I8");
    }
}
