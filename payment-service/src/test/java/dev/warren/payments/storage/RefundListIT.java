package dev.warren.payments.storage;

import static dev.warren.payments.Fixtures.ORDER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.paging.Days;
import dev.warren.edge.paging.PageRequest;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.Fixtures;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The database copies refunds from the columns that every release writes. */
@Tag("slow")
class RefundListIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final Instant MONDAY = Instant.parse("2026-03-02T23:59:59.999Z");
    private static final Instant TUESDAY = MONDAY.plusMillis(1);
    private static final Refund OF_DASHBOARD =
            new Refund("re_1", Money.parse("EUR 7.50"), RefundStatus.PENDING, "re_1");

    private final RefundList refunds = new RefundList(DATABASE);

    @ParameterizedTest
    @MethodSource(StoredStates.EVERY_STATE)
    void an_update_lists_the_refunds_that_the_payment_shows(Payment payment) throws SQLException {
        var tombstone = Fixtures.anOrderCancelledBeforeItsPayment();
        save(null, tombstone);
        save(tombstone, payment);

        assertThat(listed(null, null))
                .allMatch(it -> it.createdAt() != null)
                .map(RefundListIT::asRefund)
                .containsExactlyInAnyOrderElementsOf(refundsOf(payment));
    }

    @ParameterizedTest
    @MethodSource(StoredStates.EVERY_STATE)
    void the_migration_lists_earlier_refunds_without_dates(Payment payment) throws SQLException, IOException {
        save(null, payment);

        copyEarlierRefunds();

        assertThat(refunds.undated(PageRequest.parse(null, null)).items())
                .allMatch(it -> it.createdAt() == null && it.updatedAt() == null)
                .isEqualTo(listed(null, null))
                .map(RefundListIT::asRefund)
                .containsExactlyInAnyOrderElementsOf(refundsOf(payment));
        assertThat(listed(null, "2999-01-01")).isEmpty();
        assertThat(listed("1900-01-01", null)).isEmpty();
    }

    @Test
    void a_refund_keeps_its_day_when_its_status_changes() throws SQLException {
        Captured paid = Fixtures.aCapturedPayment();
        Captured pending = paid.with(Returns.of(OF_DASHBOARD), MONDAY);
        save(null, paid);
        save(paid, pending);
        save(pending, pending.with(Returns.of(OF_DASHBOARD.with(RefundStatus.SUCCEEDED)), TUESDAY));

        assertThat(listed("2026-03-02", "2026-03-02"))
                .singleElement()
                .extracting(RefundSummary::status, RefundSummary::createdAt, RefundSummary::updatedAt)
                .containsExactly(RefundStatus.SUCCEEDED, MONDAY, TUESDAY);
        assertThat(listed("2026-03-03", null)).isEmpty();
    }

    @Test
    void an_earlier_refund_that_changes_before_it_is_copied_gets_no_date_of_creation() throws Exception {
        Captured pending = Fixtures.aCapturedPayment().with(Returns.of(OF_DASHBOARD), MONDAY);
        save(null, pending);
        save(pending, pending.with(Returns.of(OF_DASHBOARD.with(RefundStatus.SUCCEEDED)), TUESDAY));

        copyEarlierRefunds();

        assertThat(listed(null, null))
                .singleElement()
                .extracting(RefundSummary::status, RefundSummary::createdAt, RefundSummary::updatedAt)
                .containsExactly(RefundStatus.SUCCEEDED, null, TUESDAY);
    }

    @Test
    void the_migration_reaches_every_batch() throws Exception {
        save(null, Fixtures.aRefundedPayment());
        DATABASE.executeAsOwner("""
                insert into payments
                select copy.* from payments, generate_series(1, 10001) as n, json_populate_record(payments,
                    json_build_object('order_id', md5('order' || n), 'payment_id', md5('payment' || n))) as copy""");

        copyEarlierRefunds();

        assertThat(Sql.select(DATABASE, "select count(*) from refunds", row -> row.number("count")))
                .containsExactly(10_002L);
    }

    private static void copyEarlierRefunds() throws IOException, SQLException {
        try (var script = RefundListIT.class.getResourceAsStream("/db/migration/V011__copy_earlier_refunds.sql")) {
            DATABASE.executeAsOwner(new String(script.readAllBytes(), UTF_8));
        }
    }

    private List<RefundSummary> listed(@Nullable String from, @Nullable String to) throws SQLException {
        return refunds.createdOn(Days.between(from, to, UTC), PageRequest.parse(null, null))
                .items();
    }

    private static List<Refund> refundsOf(Payment payment) {
        return payment instanceof Payment.Billed
                ? PaymentSummary.of(payment).returns().refunds()
                : List.of();
    }

    private static Refund asRefund(RefundSummary listed) {
        assertThat(listed.orderId()).isEqualTo(ORDER.value());
        return new Refund(listed.key(), listed.amount(), listed.status(), listed.reference());
    }

    private static void save(@Nullable Payment before, Payment after) throws SQLException {
        try (var connection = DATABASE.getConnection()) {
            new PaymentStates().save(connection, List.of(new Change<>(before, after)));
        }
    }
}
