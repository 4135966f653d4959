package dev.warren.payments.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderId;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.TaxAmount;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.internal.service.RunningService;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.messaging.Commands;
import dev.warren.messaging.requests.RequestException;
import dev.warren.payments.Fixtures;
import dev.warren.payments.Infrastructure;
import dev.warren.payments.domain.PaymentInput.PaymentRequested;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.joda.money.Money;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each payment is of 42.50 EUR, of which 35.70 has a tax of 19 %. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ExportIT {

    private static final String JANUARY = "/payments/export?from=2020-01-01&to=2020-01-31";
    private static final String HEADER =
            "type,time,order_id,reference,country,payment_id,provider_reference,status,currency,tax_rate,net,tax,gross";
    private static final TaxAmount TAX = new TaxAmount(
            ExactRate.parse("0.19"), Money.parse("EUR 30.00"), Money.parse("EUR 5.70"), Money.parse("EUR 35.70"));

    private final AtomicInteger ordersUntilOutage = new AtomicInteger(Integer.MAX_VALUE);
    private volatile int largestReply = Integer.MAX_VALUE;

    @AutoClose
    private final StripeStandIn stripe = new StripeStandIn();

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    @AutoClose
    private final TaxReplies taxes = new TaxReplies(surroundings.vhost(), this::taxesOf);

    private final RunningService service = surroundings.startService(stripe.settings());
    private final TestClient client = service.client();

    @BeforeAll
    void three_pages_of_sales_in_the_last_hour_of_january_2020() {
        stripe.webhooks().to(service.uri().resolve("/webhooks/stripe"));
        surroundings.run("""
                insert into payments (order_id, payment_id, user_id, amount_minor, currency, method, requested_at, status,
                    updated_at, is_cancelled, capture_reference, sequence, said_at, captured_at)
                select lpad(n::text, 32, '0')::uuid, lpad(n::text, 32, 'a')::uuid, gen_random_uuid(), 4250, 'EUR', 'pm',
                    time, 'CAPTURED', time, false, 'pi_old_' || n, 1, time, time
                from generate_series(1, 401) as n,
                    lateral (select timestamptz '2020-01-31 23:00Z' + n * interval '1 second' as time) as times""");
        await().until(() -> client.get(JANUARY).status() == 200);
    }

    @AfterEach
    void endOutage() {
        ordersUntilOutage.set(Integer.MAX_VALUE);
        largestReply = Integer.MAX_VALUE;
    }

    private List<OfOrder> taxesOf(List<UUID> orders) {
        if (orders.size() > largestReply) {
            throw new RequestException(RequestException.Reason.BAD_REQUEST, "Ask for fewer orders");
        }
        return orders.stream().map(this::taxOf).toList();
    }

    @Test
    void orders_that_are_too_large_for_one_reply_give_the_same_file() {
        String usual = client.get(JANUARY).text();

        largestReply = 7;
        assertThat(client.get(JANUARY).text()).isEqualTo(usual);

        largestReply = 0;
        assertThat(client.get(JANUARY).status()).isEqualTo(503);
    }

    private OfOrder taxOf(UUID order) {
        if (ordersUntilOutage.decrementAndGet() < 0) {
            throw new IllegalStateException("The test's outage");
        }
        return new OfOrder(order, "=A1,\"B\"", "DE", List.of(TAX), List.of());
    }

    @Test
    void a_period_has_one_line_for_each_rate_of_each_sale_in_the_times_of_its_zone() {
        Answer file = client.get("/payments/export?from=2020-02-01&to=2020-02-01&zone=Europe/Berlin");

        String sale = "sale,2020-02-01T00:00:01+01:00,00000000-0000-0000-0000-000000000001,\"'=A1,\"\"B\"\"\",DE,"
                + "aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaa1,pi_old_1,CAPTURED,EUR,";
        assertThat(file.text().split("\r\n"))
                .startsWith(HEADER, sale + "0.19,30.00,5.70,35.70", sale + ",,,6.80")
                .hasSize(1 + 2 * 401)
                .doesNotHaveDuplicates();
        assertThat(file.header("Content-Type")).startsWith("text/csv");
        assertThat(file.header("Content-Disposition"))
                .isEqualTo("attachment; filename=\"sales-2020-02-01-to-2020-02-01.csv\"");
        assertThat(client.get(JANUARY + "&zone=Europe/Berlin").text()).isEqualTo(HEADER + "\r\n");
    }

    @Test
    void the_export_equals_stripe_after_refunds_a_cancellation_and_disputes() throws IOException {
        OrderId partly = paid("pm_card_visa");
        OrderId cancelled = paid("pm_card_visa");
        OrderId lost = paid("pm_card_createDispute");
        OrderId won = paid("pm_card_createDispute");
        paid("pm_card_chargeDeclined");
        refund(partly, "0.33");
        refund(cancelled, "10.01");
        surroundings.cancel(cancelled);
        stripe.books().refundInDashboard(intentOf(partly), 700).orElseThrow();
        for (var dispute : stripe.books().undecided()) {
            stripe.books()
                    .decide(
                            dispute.get("id").asText(),
                            dispute.path("payment_intent").asText().equals(intentOf(won)));
        }

        await().untilAsserted(() -> {
            var exported = new HashMap<String, Long>();
            for (CSVRecord line : recent()) {
                long cents = new BigDecimal(line.get("gross")).movePointRight(2).longValueExact();
                exported.merge(line.get("provider_reference"), cents, Long::sum);
            }
            assertThat(exported).hasSize(9).isEqualTo(movedAtStripe());
        });
        assertThat(recent().stream().map(it -> it.get("type")).distinct())
                .containsExactly("sale", "refund", "chargeback");
        for (OrderId order : List.of(cancelled, lost)) {
            assertThat(recent().stream()
                            .filter(it -> it.get("order_id").equals(order.toString()))
                            .filter(it -> !it.get("tax").isEmpty())
                            .map(it -> new BigDecimal(it.get("tax")))
                            .reduce(BigDecimal::add))
                    .contains(new BigDecimal("0.00"));
        }
    }

    @Test
    void an_outage_at_the_first_page_is_503() {
        ordersUntilOutage.set(0);

        client.get(JANUARY, "Accept", "text/csv").problem(503, "UNAVAILABLE");
    }

    @Test
    void an_outage_at_a_later_page_breaks_off_the_response() {
        ordersUntilOutage.set(400);

        assertThatThrownBy(() -> client.get(JANUARY)).hasCauseInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/*", "text/csv", "application/json, text/plain, */*", "application/problem+json"})
    void the_file_is_csv_for_the_usual_clients(String accept) {
        Answer file = client.get(JANUARY, "Accept", accept);

        assertThat(file.header("Content-Type")).startsWith("text/csv");
        assertThat(file.text()).startsWith(HEADER + "\r\nsale,").endsWith(",6.80\r\n");
    }

    @ParameterizedTest
    @CsvSource({
        "from=2020-01-01, MISSING_FIELD, to",
        "to=2020-01-01, MISSING_FIELD, from",
        "from=2020-01-02&to=2020-01-01, INVALID_VALUE, to",
        "from=2020-02-30&to=2020-03-01, INVALID_VALUE, from",
        "from=&to=2020-03-01, INVALID_VALUE, from",
        "from=2020-01-01&to=2020-01-01&zone=Mars, INVALID_VALUE, zone"
    })
    void a_bad_period_is_refused(String query, String code, String field) {
        assertThat(client.get("/payments/export?" + query)
                        .problem(400, code)
                        .get("field")
                        .asText())
                .isEqualTo(field);
    }

    private List<CSVRecord> recent() throws IOException {
        String file =
                client.get("/payments/export?from=2021-01-01&to=9999-12-31").text();
        return CSVParser.parse(file, CSVFormat.RFC4180.builder().setHeader().get())
                .getRecords();
    }

    private Map<String, Long> movedAtStripe() {
        var moved = new HashMap<String, Long>();
        stripe.books().lines().stream()
                .filter(it -> it.amount() != 0)
                .forEach(it -> moved.put(it.reference(), it.amount()));
        return moved;
    }

    @SuppressWarnings("unchecked")
    private OrderId paid(String method) {
        OrderId order = Infrastructure.newOrder();
        service.bean(Commands.class).submit(new PaymentRequested(order, Fixtures.USER, Fixtures.TOTAL, method));
        await().until(() -> !field(order, "status").matches("|CAPTURING"));
        return order;
    }

    private String intentOf(OrderId order) {
        return field(order, "captureReference");
    }

    private String field(OrderId order, String name) {
        return client.get("/payments?orderId=" + order)
                .json(200)
                .at("/items/0/" + name)
                .asText();
    }

    private void refund(OrderId order, String amount) {
        String body = "{\"amount\":{\"amount\":\"%s\",\"currency\":\"EUR\"}}".formatted(amount);
        client.post("/payments/" + field(order, "id") + "/refunds", body, "Idempotency-Key", "key")
                .json(202);
    }
}
