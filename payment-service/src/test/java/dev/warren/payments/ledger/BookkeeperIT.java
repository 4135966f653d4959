package dev.warren.payments.ledger;

import static dev.warren.payments.Fixtures.ORDER;
import static dev.warren.payments.ledger.TestBooks.march;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.UnavailableException;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.storage.PaymentStates;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ledger follows the columns that every release writes. */
@Tag("slow")
class BookkeeperIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private final TestBooks books = new TestBooks(DATABASE);
    private @Nullable Payment state;

    @Test
    void each_movement_is_booked_on_the_day_on_which_the_shop_learned_of_it() throws SQLException {
        apply(march(1), Fixtures.REQUESTED);
        assertThat(books.lines()).isEmpty();
        apply(march(2), Fixtures.capture(new CaptureAnswer.Taken("pi_1")));
        apply(march(3), Fixtures.CANCELLED);
        apply(march(4), Fixtures.refund(RefundStatus.SUCCEEDED));
        apply(march(5), Fixtures.refund(RefundStatus.FAILED));
        apply(march(6), new PaymentInput.RepaymentRecorded(ORDER));

        assertThat(books.lines())
                .containsExactly("2 SALE 42.50", "4 REFUND -42.50", "5 reversal of REFUND 42.50", "6 REPAYMENT -42.50");
    }

    @Test
    void a_chargeback_that_the_bank_reverses_stays_in_the_ledger() throws SQLException {
        books.capture(1, march(1));
        books.change(1, march(2), "du_1 10.00 OPEN");
        books.change(1, march(3), "du_1 10.00 LOST");
        books.change(1, march(4), "du_1 10.00 WON");

        assertThat(books.lines())
                .containsExactly("1 SALE 42.50", "3 CHARGEBACK -10.00", "4 reversal of CHARGEBACK 10.00");
    }

    @Test
    void an_entry_has_its_author_and_its_units() throws SQLException {
        books.capture(1, march(1));
        books.change(1, march(2), "return-1-1 11.90 SUCCEEDED", "a 1.00 SUCCEEDED", "b 2.00 FAILED");
        books.change(1, march(3), "return-1-1 11.90 SUCCEEDED", "a 1.00 REPAID", "b 2.00 REPAID");
        books.run("update payments set refund_authors = ?, return_details = ?", """
                {"refund-%1$s-a": "ann", "repaid:refund-%1$s-a": "bob", "refund-%1$s-b": "ann"}""".formatted(TestBooks.order(1)), """
                {"1": {"refundMinor": 1190, "items": [{"line": 2, "sku": "MUG", "quantity": 1, "shipped": true}]}}""");

        assertThat(books.entries())
                .extracting(it -> it.amount().getAmountMinorInt(), Entry::status, Entry::author, Entry::units)
                .containsExactlyInAnyOrder(
                        tuple(4250, "CAPTURED", null, List.of()),
                        tuple(-1190, "SUCCEEDED", null, List.of(new Units(2, "MUG", 1))),
                        tuple(-100, "SUCCEEDED", "ann", List.of()),
                        tuple(100, "FAILED", null, List.of()),
                        tuple(-100, "REPAID", "bob", List.of()),
                        tuple(-200, "REPAID", null, List.of()));
    }

    @Test
    void an_instance_whose_clock_is_behind_books_nothing_into_a_closed_period() throws SQLException {
        Instant now = Instant.now();
        books.capture(1, now.minus(Duration.ofHours(2)));

        assertThat(books.entries().getFirst().time()).isAfter(now.minus(Duration.ofHours(1)));
    }

    @Test
    void payments_continue_while_order_service_is_down_and_are_booked_with_their_own_times() throws SQLException {
        books.catchUp();
        books.isOrderServiceUp = false;
        books.catchUp();

        books.capture(1, march(1));
        books.change(1, march(2), "a 1.00 SUCCEEDED");
        assertThatThrownBy(books::catchUp).isInstanceOf(UnavailableException.class);

        books.isOrderServiceUp = true;
        assertThat(books.lines()).containsExactly("1 SALE 42.50", "2 REFUND -1.00");
    }

    @Test
    void the_copy_reaches_a_recent_period_first() throws SQLException {
        storeEarlierPayments("timestamptz '2126-03-01Z' - n * interval '1 hour'");
        books.change(500, march(2), "a 1.00 SUCCEEDED");
        books.upgrade();

        assertThat(books.bookkeeper().catchUp(march(1), Duration.ofHours(1))).isTrue();
        assertThat(books.booked()).hasSize(200 + 2).last().returns(march(2), Entry::time);

        assertThat(books.bookkeeper().catchUp(Instant.EPOCH, Duration.ZERO)).isFalse();
        assertThat(books.entries()).hasSize(500 + 1);
    }

    @Test
    void several_instances_book_each_payment_once_even_if_all_have_one_time_and_the_replies_are_small()
            throws Exception {
        storeEarlierPayments("timestamptz '2126-03-01Z'");
        var other = new TestBooks(DATABASE);
        other.largestReply = 30;

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var copies = Stream.of(books, other)
                    .map(it -> threads.submit(() -> it.bookkeeper().catchUp(Instant.EPOCH, Duration.ofHours(1))))
                    .toList();
            for (int order = 25; order <= 500; order += 25) {
                books.change(order, march(2), "a 1.00 SUCCEEDED");
                books.change(order, march(3), "a 1.00 FAILED");
            }
            for (var copy : copies) {
                assertThat(copy.get()).isTrue();
            }
        }

        assertThat(books.lines())
                .hasSize(500 + 20 + 20)
                .containsOnly("0 SALE 42.50", "2 REFUND -1.00", "3 reversal of REFUND 1.00");
    }

    /** An insert fires no trigger. */
    private void storeEarlierPayments(String time) throws SQLException {
        books.run("""
                insert into payments (order_id, payment_id, user_id, amount_minor, currency, method, requested_at,
                    status, updated_at, is_cancelled, capture_reference, sequence, said_at, captured_at)
                select id, id, id, 4250, 'EUR', 'pm', time, 'CAPTURED', time, false, 'pi_' || n, 1, time, time
                from generate_series(1, 500) as n,
                    lateral (select lpad(to_hex(n), 32, '0')::uuid as id, %s as time) as it""".formatted(time));
    }

    private void apply(Instant now, PaymentInput input) throws SQLException {
        var decision = (Decided<Payment, ProviderCall>) new PaymentDecider(Fixtures.TERMS).decide(state, input, now);
        try (var connection = DATABASE.getConnection()) {
            new PaymentStates().save(connection, List.of(new Change<>(state, decision.state())));
        }
        state = decision.state();
    }
}
