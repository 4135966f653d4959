package dev.warren.payments.ledger;

import static dev.warren.payments.ledger.TestBooks.march;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.uuid.Generators;
import dev.warren.events.OrderId;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.local.stripe.StripeGate;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.messaging.UnavailableException;
import dev.warren.payments.Fixtures;
import dev.warren.payments.provider.CaptureAnswer.Opened;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.stripe.StripeApi;
import dev.warren.payments.provider.stripe.StripeEvents;
import dev.warren.payments.provider.stripe.StripeHistory;
import dev.warren.payments.provider.stripe.StripeProvider;
import dev.warren.payments.provider.stripe.StripeSettings;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The backup is of 2 March, and is restored on the 6th. */
@Tag("slow")
class LostEntriesIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private volatile Instant now = march(1);
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    @AutoClose
    private final StripeStandIn stripe = new StripeStandIn(clock);

    private final TestBooks books = new TestBooks(DATABASE);
    private final UUID order = Generators.timeBasedEpochGenerator().construct(now.toEpochMilli());
    private PaymentProvider provider;
    private LostEntries lostEntries;

    @BeforeEach
    void connect() {
        String url = stripe.uri().toString();
        var settings = new StripeSettings(StripeGate.KEY, null, false, url, url, 10_000, Duration.ofMinutes(5));
        var api = new StripeApi(settings, Duration.ofSeconds(30));
        provider = new StripeProvider(api, settings);
        lostEntries = books.recoverFrom(new StripeHistory(new StripeEvents(api, settings, clock)), provider, clock);
    }

    @Test
    void lost_refunds_return_with_the_times_of_the_provider_and_later_ones_are_booked_when_learned()
            throws SQLException {
        String intent = charge(march(1));
        books.capture(order, intent, march(1));
        String cancelled = refund(march(1), intent, 100);
        books.change(order, march(1), cancelled + " 1.00 SUCCEEDED");
        now = march(3);
        stripe.books().cancelRefund(cancelled);
        String lost = refund(march(4), intent, 200);
        restore();
        String later = refund(march(7), intent, 300);

        books.change(order, march(8), cancelled + " 1.00 CANCELLED", lost + " 2.00 PENDING", later + " 3.00 PENDING");

        assertThat(books.lines())
                .containsExactly(
                        "1 SALE 42.50",
                        "1 REFUND -1.00",
                        "3 reversal of REFUND 1.00",
                        "4 REFUND -2.00",
                        "8 REFUND -3.00");
    }

    @Test
    void the_payment_of_a_lost_order_is_booked_without_tax_and_so_is_its_later_refund() throws SQLException {
        books.unknownOrders.add(order);
        String intent = charge(march(3));
        restore(intent);
        assertThat(books.entries())
                .extracting(
                        Entry::providerReference,
                        Entry::time,
                        it -> it.account().paymentId())
                .containsExactly(tuple(intent, march(3), null));

        refund(march(9), intent, 4250);
        lostEntries.follow();

        assertThat(books.lines()).containsExactly("3 SALE 42.50", "9 REFUND -42.50");
        assertThat(books.entries()).flatMap(Entry::parts).noneMatch(Part::isTaxKnown);
    }

    @Test
    void a_lost_payment_is_one_sale_whether_its_order_adopts_it_before_or_after_it_is_booked() throws SQLException {
        String intent = charge(march(3));
        restore(intent);
        books.capture(order, intent, march(7));
        assertThat(books.lines()).containsExactly("3 SALE 42.50");

        DATABASE.executeAsOwner("truncate payments, ledger, ledger_restores");
        books.catchUp();
        books.capture(order, intent, march(7));

        assertThat(books.lines()).containsExactly("3 SALE 42.50");
        assertThat(books.entries()).flatMap(Entry::parts).anyMatch(Part::isTaxKnown);
    }

    @Test
    void a_repeated_checkout_moves_a_lost_sale_to_its_new_order_which_has_tax() throws SQLException {
        books.unknownOrders.add(order);
        String intent = charge(march(3));
        restore(intent);
        books.catchUp();

        books.capture(TestBooks.order(2), intent, march(9));
        lostEntries.follow();

        assertThat(books.lines()).containsExactly("3 SALE 42.50", "9 SALE 42.50", "9 reversal of SALE -42.50");
        assertThat(books.entries())
                .extracting(
                        it -> it.account().orderId(),
                        it -> it.parts().getFirst().isTaxKnown())
                .containsExactly(tuple(order, false), tuple(TestBooks.order(2), true), tuple(order, false));
    }

    @Test
    void a_restore_that_an_earlier_release_handled_changes_no_period() throws SQLException {
        String intent = charge(march(3));
        restore(intent);
        books.run("insert into ledger_restores (restored_at) select restored_at from restores");
        books.run("insert into ledger_restores values (?, ?)", march(7), march(7));

        refund(march(9), intent, 4250);
        lostEntries.follow();

        assertThat(books.entries()).isEmpty();
    }

    @Test
    void nothing_is_booked_before_the_lost_payments_are_listed() throws SQLException {
        books.run("insert into restores values (?, ?)", march(6), march(2));
        books.capture(1, march(7));

        assertThatThrownBy(books::catchUp).isInstanceOf(UnavailableException.class);
        assertThat(books.booked()).isEmpty();
    }

    private String charge(Instant time) {
        now = time;
        var id = new OrderId(order);
        var opened = (Opened) provider.capture(new Charge(id, Fixtures.USER, Fixtures.TOTAL, "pm_card_visa", 1, null));
        provider.capture(new Charge(id, Fixtures.USER, Fixtures.TOTAL, "pm_card_visa", 1, opened.reference()));
        return opened.reference();
    }

    private String refund(Instant time, String intent, long cents) {
        now = time;
        return stripe.books().refundInDashboard(intent, cents).orElseThrow();
    }

    private void restore(String... lostIntents) throws SQLException {
        now = march(6);
        Instant restoredAt = now.minusSeconds(60);
        books.run("insert into restores values (?, ?, ?)", restoredAt, march(2), now);
        for (String intent : lostIntents) {
            books.run(
                    "insert into lost_payments (reference, order_id, restored_at) values (?, ?, ?)",
                    intent,
                    order,
                    restoredAt);
        }
    }
}
