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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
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
    private static final String RECENT = "/payments/export?from=2021-01-01&to=9999-12-31";
    private static final String HEADER =
            "type,time,order_id,reference,country,payment_id,provider_reference,status,currency,tax_rate,net,tax,gross";
    private static final TaxAmount TAX = new TaxAmount(
            ExactRate.parse("0.19"), Money.parse("EUR 30.00"), Money.parse("EUR 5.70"), Money.parse("EUR 35.70"));

    private volatile Runnable beforeReply = () -> {};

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
                    lateral (select timestamptz '2020-01-31 23:00Z' + n * interval '1 second' as time) as times;
                delete from ledger_copy""");
        await().until(() -> client.get(JANUARY).status() == 200);
    }

    @AfterEach
    void endOutage() {
        beforeReply = () -> {};
    }

    private List<OfOrder> taxesOf(List<UUID> orders) {
        beforeReply.run();
        if (orders.size() > 150) {
            throw new RequestException(RequestException.Reason.BAD_REQUEST, "Ask for fewer orders");
        }
        return orders.stream()
                .map(it -> new OfOrder(it, "=A1,\"B\"", "DE", List.of(TAX), List.of()))
                .toList();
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
    void the_export_equals_stripe_after_refunds_a_failure_a_cancellation_and_disputes() throws IOException {
        OrderId partly = paid("pm_card_visa");
        OrderId cancelled = paid("pm_card_visa");
        OrderId lost = paid("pm_card_createDispute");
        OrderId won = paid("pm_card_createDispute");
        OrderId failing = paid("pm_card_refundFail");
        paid("pm_card_chargeDeclined");
        refund(failing, "5.00");
        await().until(() -> field(failing, "refunds/0/status").equals("SUCCEEDED"));
        refund(partly, "0.33");
        refund(cancelled, "10.01");
        surroundings.cancel(cancelled);
        stripe.books().refundInDashboard(intentOf(partly), 700).orElseThrow();
        for (var waiting : stripe.books().undecided()) {
            stripe.books()
                    .decide(
                            waiting.get("id").asText(),
                            waiting.path("payment_intent").asText().equals(intentOf(won)));
        }

        await().untilAsserted(() -> assertThat(exported()).hasSizeGreaterThan(9).isEqualTo(movedAtStripe()));
        assertThat(recent().stream().map(it -> it.get("type")).distinct())
                .containsExactly("sale", "refund", "chargeback", "reversal");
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
    void only_an_export_waits_for_order_service_and_then_it_has_every_sale() throws IOException {
        beforeReply = () -> {
            throw new IllegalStateException("The test's outage");
        };
        OrderId order = paid("pm_card_visa");

        client.get(RECENT, "Accept", "text/csv").problem(503, "UNAVAILABLE");

        endOutage();
        assertThat(exported()).containsEntry(intentOf(order), 4250L);
    }

    @Test
    void the_sale_of_a_payment_that_a_restore_lost_returns() throws IOException {
        OrderId order = paid("pm_card_visa");
        String intent = intentOf(order);
        assertThat(exported()).containsKey(intent);

        surroundings.run("""
                delete from payments where order_id = '%1$s';
                delete from ledger where order_id = '%1$s';
                insert into lost_payments (reference, order_id, restored_at) values ('%2$s', '%1$s', now());
                insert into restores values (now(), now(), now())""".formatted(order, intent));

        assertThat(exported()).containsEntry(intent, 4250L);
    }

    @Test
    void of_five_exports_at_once_one_is_refused_and_the_others_are_complete() throws Exception {
        var reply = new CompletableFuture<Void>();
        beforeReply = reply::join;
        paid("pm_card_visa");

        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            var files = new ExecutorCompletionService<Answer>(clients);
            for (int i = 0; i < 5; i++) {
                files.submit(() -> client.get(JANUARY));
            }
            Answer refused = files.take().get();
            reply.complete(null);

            assertThat(refused.problem(503, "UNAVAILABLE").get("detail").asText())
                    .startsWith("4 exports are running");
            assertThat(refused.header("Retry-After")).isNotEmpty();
            for (int i = 0; i < 4; i++) {
                assertThat(files.take().get().text().lines()).hasSize(1 + 2 * 401);
            }
        }
        assertThat(client.get(JANUARY).status()).isEqualTo(200);
    }

    @Test
    void a_failure_at_a_later_page_breaks_off_the_response() {
        surroundings.run("update ledger set parts = '!' || parts where provider_reference = 'pi_old_401'");
        try {
            assertThatThrownBy(() -> client.get(JANUARY)).hasCauseInstanceOf(IOException.class);
        } finally {
            surroundings.run("update ledger set parts = ltrim(parts, '!') where provider_reference = 'pi_old_401'");
        }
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
        String file = client.get(RECENT).text();
        return CSVParser.parse(file, CSVFormat.RFC4180.builder().setHeader().get())
                .getRecords();
    }

    /** Returns the cents of each provider's reference whose lines do not cancel each other. */
    private Map<String, Long> exported() throws IOException {
        var exported = new HashMap<String, Long>();
        for (CSVRecord line : recent()) {
            long cents = new BigDecimal(line.get("gross")).movePointRight(2).longValueExact();
            exported.merge(line.get("provider_reference"), cents, Long::sum);
        }
        exported.values().removeIf(it -> it == 0);
        return exported;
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
