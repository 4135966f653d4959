package dev.warren.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.events.OrderId;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.States.Change;
import dev.warren.payments.domain.Asking;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.storage.PaymentStates;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The running service between a broker and its provider's books. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PaymentServiceIT {

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService(Map.of("messaging.retention.interval", "1s"));

    @ParameterizedTest
    @ValueSource(strings = {"pm_card_visa", "pm_card_flaky", "pm_card_lost_reply", "pm_card_slow"})
    void a_good_card_is_captured_once_whatever_happens_on_the_way(String method) throws Exception {
        OrderId order = Infrastructure.newOrder();

        surroundings.requestPayment(order, method);

        awaitEvents(order, "payment.captured.v1 1");
        assertThat(ledger(order)).isEqualTo("CAPTURE 4250");
    }

    @Test
    void each_return_is_refunded_as_far_as_the_payment_lasts() throws Exception {
        OrderId order = Infrastructure.newOrder();
        surroundings.requestPayment(order, "pm_card_visa");
        awaitEvents(order, "payment.captured.v1 1");
        String refunds = """
                select string_agg(right(key, 10) || ' ' || amount, ', ' order by key) from refunds
                where order_id = '%s' and status = 'SUCCEEDED'""";

        surroundings.returnUnit(order, 1, Money.parse("EUR 30"));
        await().until(() -> "return-1-1 30.00".equals(text(refunds, order)));
        surroundings.returnUnit(order, 2, Money.parse("EUR 30"));

        await().until(() -> "return-1-1 30.00, return-2-1 12.50".equals(text(refunds, order)));
        assertThat(text("select status from payments where order_id = '%s'", order))
                .isEqualTo("REFUNDED");
    }

    @Test
    void a_call_that_a_crash_has_interrupted_is_made_when_its_deadline_passes() throws Exception {
        OrderId order = Infrastructure.newOrder();

        givenACaptureAskedForAt(Instant.now().truncatedTo(ChronoUnit.MILLIS), order);

        awaitEvents(order, "payment.captured.v1 1");
        assertThat(ledger(order)).isEqualTo("CAPTURE 4250");
    }

    @Test
    void a_call_older_than_its_key_is_never_made_and_stays_visible() throws Exception {
        OrderId order = Infrastructure.newOrder();

        givenACaptureAskedForAt(Fixtures.START, order);

        await().until(() -> "UNRESOLVED CAPTURE_UNKNOWN"
                .equals(text("select status || ' ' || reason from payments where order_id = '%s'", order)));
        assertThat(ledger(order)).isNull();
        assertThat(surroundings.eventsAbout(order)).isEmpty();
    }

    @Test
    void the_provider_forgets_failures_that_nobody_will_ask_about() throws Exception {
        OrderId order = Infrastructure.newOrder();
        surroundings.requestPayment(order, "pm_card_flaky");
        awaitEvents(order, "payment.captured.v1 1");
        String failures = "select count(*) from simulated_provider_failures where key = 'capture-%s'";
        assertThat(count(failures, order)).isEqualTo(1);

        surroundings.run("update simulated_provider_failures set last_at = last_at - interval '2 days'");

        await().until(() -> count(failures, order) == 0);
        assertThat(ledger(order)).isEqualTo("CAPTURE 4250");
    }

    private void givenACaptureAskedForAt(Instant since, OrderId order) throws SQLException {
        var capturing = new Capturing(Fixtures.aBill(order), false, new Asking(since, 0, since));
        try (var connection = service.bean(DataSource.class).getConnection()) {
            new PaymentStates().save(connection, List.of(new Change<>(null, capturing)));
        }
    }

    private void awaitEvents(OrderId order, String... events) {
        await().untilAsserted(() -> assertThat(
                        surroundings.eventsAbout(order).map(it -> it.type() + " " + it.sequence()))
                .containsExactlyInAnyOrder(events));
    }

    private String ledger(OrderId order) {
        return text("""
                select string_agg(kind || ' ' || amount_minor, ', ' order by entered_at) from simulated_provider_ledger
                where key in ('capture-%1$s', 'refund-%1$s')""", order);
    }

    private long count(String sql, OrderId order) {
        return Long.parseLong(text(sql, order));
    }

    private String text(String sql, OrderId order) {
        return surroundings.texts(sql.formatted(order)).getFirst();
    }
}
