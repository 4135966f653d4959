package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Exports {@code -Dwarren.exported-orders} orders through order-service's gateway, from services with their usual heap.
 * Each order has two rates, and one in ten is refunded. They are stored as before an upgrade, so the ledger first
 * copies them. The test checks the sums and prints the times.
 */
@EnabledIfSystemProperty(named = "warren.exported-orders", matches = "\\d+")
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class ExportAtScaleIT {

    private static final int ORDERS = Integer.getInteger("warren.exported-orders", 0);

    /** One order a second from the beginning of 2026. */
    private static final String SERIES = """
            from generate_series(1, %s) n, lateral (select to_timestamp(1767225600 + n) as at,
                (lpad(to_hex((1767225600 + n::bigint) * 1000), 12, '0') || '7' || right(md5(n::text), 19))::uuid as id) it""".formatted(ORDERS);

    private static final String STORE_ORDERS = """
            insert into orders (id, user_id, items, total_minor, currency, payment_method, placed_at, status, sequence,
                updated_at, reference)
            select id, id, '[
                {"sku":"TEA","quantity":1,"unitPrice":{"amount":"10.70","currency":"EUR"},"taxRate":"0.07"},
                {"sku":"MUG","quantity":1,"unitPrice":{"amount":"11.90","currency":"EUR"},"taxRate":"0.19"}]',
                2260, 'EUR', 'pm_card_visa', at, 'CONFIRMED', 3, at, 'cart-' || n
            """ + SERIES;

    private static final String STORE_PAYMENTS = """
            insert into payments (order_id, payment_id, user_id, amount_minor, currency, method, requested_at, status,
                updated_at, is_cancelled, capture_reference, sequence, said_at, captured_at)
            select id, id, id, 2260, 'EUR', 'pm_card_visa', at, 'CAPTURED', at, false, 'pi_' || n, 1, at, at
            """ + SERIES;

    private static final String REFUND = """
            update payments set status = 'REFUNDED', is_cancelled = true, refund_reference = 're_' || capture_reference
            where capture_reference like '%0'""";

    private static final String UPGRADE = "delete from ledger_queue; delete from ledger_copy";

    @Test
    void the_file_has_the_tax_of_every_sale_and_refund() throws Exception {
        try (var rig = Rig.at(Site.ofTest("export")).start();
                var http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            String earliest = "/payments/export?from=1970-01-01&to=1970-01-01";
            rig.edge("payment-service").text(earliest);
            run(rig, "order-service", STORE_ORDERS);
            run(rig, "payment-service", String.join("; ", STORE_PAYMENTS, REFUND, UPGRADE));

            long upgraded = System.nanoTime();
            var probe = HttpRequest.newBuilder(rig.edge("payment-service").uri(earliest))
                    .build();
            await().atMost(Duration.ofHours(1))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> http.send(probe, BodyHandlers.discarding()).statusCode() != 503);
            double seconds = (System.nanoTime() - upgraded) / 1e9;
            System.out.printf(Locale.ROOT, "Copied %s orders in %.1f s%n", ORDERS, seconds);
            URI export = rig.edge("order-service").uri("/payments/export?from=2026-01-01&to=2026-12-31");

            long begun = System.nanoTime();
            var file = http.send(HttpRequest.newBuilder(export).build(), BodyHandlers.ofLines());
            assertThat(file.statusCode()).isEqualTo(200);
            Map<String, BigDecimal> tax = file.body()
                    .skip(1)
                    .map(line -> line.split(","))
                    .collect(
                            Collectors.toMap(it -> it[0] + " " + it[9], it -> new BigDecimal(it[11]), BigDecimal::add));
            System.out.printf(Locale.ROOT, "Exported %s orders in %.1f s%n", ORDERS, (System.nanoTime() - begun) / 1e9);

            assertThat(tax)
                    .isEqualTo(Map.of(
                            "sale 0.07", BigDecimal.valueOf(70L * ORDERS, 2),
                            "sale 0.19", BigDecimal.valueOf(190L * ORDERS, 2),
                            "refund 0.07", BigDecimal.valueOf(-70L * (ORDERS / 10), 2),
                            "refund 0.19", BigDecimal.valueOf(-190L * (ORDERS / 10), 2)));
        }
    }

    private static void run(Rig rig, String service, String sql) throws SQLException {
        try (var connection = rig.database().connect(service);
                var statement = connection.createStatement()) {
            statement.execute("set statement_timeout = 0; " + sql + "; analyze");
        }
    }
}
