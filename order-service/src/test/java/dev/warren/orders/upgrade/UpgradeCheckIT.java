package dev.warren.orders.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.local.TestClient;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.RunningOrderService;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class UpgradeCheckIT {

    private static final String FORMAT_13 = "16";
    private static final String FORMAT_16 = "23";

    private static final UpgradeCheck SECURED = UpgradeCheck.of(true, Map.of());
    private static final UpgradeCheck OPEN = UpgradeCheck.of(false, Map.of());

    private static final String TAXED = line("GOODS", "0.07");

    private final TestDatabase database = TestDatabase.fresh();

    @AutoClose
    private final Connection tables =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());

    private long placed;

    UpgradeCheckIT() throws SQLException {}

    @Test
    void a_shop_without_earlier_orders_is_never_asked() throws SQLException {
        assertThat(SECURED.problems(tables)).isEmpty();
        migrateTo(FORMAT_16);
        assertThat(SECURED.problems(tables)).isEmpty();

        migrateTo("latest");
        place(1, TAXED, line("SHIPPING", "0.07"));

        assertThat(SECURED.problems(tables)).isEmpty();
    }

    @Test
    void a_secured_shop_with_earlier_orders_must_choose_who_orders_before_and_after_the_upgrade() throws SQLException {
        migrateTo(FORMAT_13);
        place(1);

        for (String version : List.of(FORMAT_13, FORMAT_16, "latest")) {
            migrateTo(version);

            assertThat(SECURED.problems(tables))
                    .singleElement()
                    .asString()
                    .contains("ORDERS_BACKEND_ONLY=true", "ORDERS_BACKEND_ONLY=false");
            assertThat(problemsWith(UpgradeCheck.BACKEND_ONLY, "")).hasSize(1);
            assertThat(problemsWith(UpgradeCheck.BACKEND_ONLY, "true")).isEmpty();
            assertThat(problemsWith(UpgradeCheck.BACKEND_ONLY, "false")).isEmpty();
            assertThat(OPEN.problems(tables)).isEmpty();
        }
    }

    @Test
    void the_latest_charge_beside_taxed_lines_must_have_a_rate_or_be_confirmed() throws SQLException {
        migrateTo(FORMAT_16);
        UUID unrated = place(1, TAXED, line("SHIPPING", "0.07"), line("FEE", ""));
        // None of these shows what the backend sends with a charge beside an included tax.
        place(1, line("GOODS", "0"), line("SHIPPING", "0"), line("TAX", "0.08875"));
        place(1, line("GOODS", ""), line("SHIPPING", ""));
        place(1, TAXED);
        place(2500);

        assertThat(OPEN.problems(tables))
                .singleElement()
                .asString()
                .contains(unrated.toString(), "ORDERS_CHARGES_HAVE_RATES=true");
        assertThat(SECURED.problems(tables)).hasSize(2);
        assertThat(UpgradeCheck.of(false, Map.of(UpgradeCheck.CHARGES_HAVE_RATES, "true"))
                        .problems(tables))
                .isEmpty();

        place(1, TAXED, line("SHIPPING", "0"));
        assertThat(OPEN.problems(tables)).isEmpty();

        place(1, TAXED, line("SHIPPING", ""));
        assertThat(OPEN.problems(tables)).hasSize(1);
        migrateTo("latest");
        assertThat(OPEN.problems(tables)).isEmpty();
    }

    @Test
    void the_service_migrates_nothing_until_it_has_the_settings() throws SQLException {
        migrateTo(FORMAT_16);
        place(1, TAXED, line("SHIPPING", ""));
        try (var shop = RunningOrderService.start(0, Map.of())) {
            var settings = new HashMap<String, Object>(shop.properties());
            settings.putAll(database.settings());
            settings.putAll(RunningService.SECURED);
            settings.remove("orders.backend-only");

            try (var refusing = ApplicationContext.run(EmbeddedServer.class, settings, "test")) {
                var client = new TestClient(refusing.getURI());
                await().untilAsserted(() -> assertThat(
                                client.get("/health/readiness", "Authorization", "Bearer " + TestTokens.operator())
                                        .json(503)
                                        .toString())
                        .contains("UPGRADE_REFUSED", UpgradeCheck.BACKEND_ONLY, UpgradeCheck.CHARGES_HAVE_RATES));
            }
            assertThat(Sql.select(tables, "select from pg_tables where tablename = 'outbox'", row -> true))
                    .as("the first table of the library, which migrates before the service")
                    .isEmpty();
            assertThatThrownBy(() -> RunningService.start(settings, Map.of("orders.backend-only", "")))
                    .hasMessageContaining("orders.backend-only must be true or false");

            RunningService.start(settings, Map.of("orders.backend-only", "false", "orders.charges-have-rates", "true"))
                    .close();
        }
    }

    private List<String> problemsWith(String variable, String value) throws SQLException {
        return UpgradeCheck.of(true, Map.of(variable, value)).problems(tables);
    }

    private void migrateTo(String version) {
        Flyway.configure()
                .dataSource(database.jdbcUrl(), database.owner(), database.password())
                .table("service_schema_history")
                .configuration(Map.of("flyway.postgresql.transactional.lock", "false"))
                .target(version)
                .load()
                .migrate();
    }

    /** Stores orders that are later than all others, and returns the ID of the last. */
    private UUID place(int count, String... lines) throws SQLException {
        Sql.update(tables, """
                insert into orders (id, user_id, items, total_minor, currency, payment_method, placed_at, status,
                    sequence, updated_at)
                select lpad(to_hex(? + n), 32, '0')::uuid, gen_random_uuid(), '[]', 100, 'EUR', 'pm_card_visa', now(),
                    'CONFIRMED', 3, now()
                from generate_series(1, ?) n""", placed, count);
        placed += count;
        var last = new UUID(0, placed);
        if (lines.length > 0) {
            String details = "{\"exactLines\":[" + String.join(",", lines) + "]}";
            Sql.update(tables, "update orders set details = ? where id = ?", details, last);
        }
        return last;
    }

    /** As format 16 stores it. An empty rate is omitted. */
    private static String line(String kind, String rate) {
        return """
                {"kind":"%s","quantity":1,"unitPrice":{"amount":"1.00","currency":"EUR"}%s}""".formatted(kind, rate.isEmpty() ? "" : ",\"taxRate\":\"" + rate + "\"");
    }
}
