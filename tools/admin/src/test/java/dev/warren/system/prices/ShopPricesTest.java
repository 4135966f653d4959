package dev.warren.system.prices;

import static dev.warren.orders.prices.PriceChanges.Missing.KEEP;
import static dev.warren.orders.prices.PriceChanges.Missing.REFUSE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.warren.system.http.Edge;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Imports into a fake shop that records the requests that would change its list. */
class ShopPricesTest extends PriceFileFixture {
    private static final String LISTED = """
            {"nextCursor": null, "items": [
              {"sku": "TEA", "price": {"amount": "10.00", "currency": "EUR"}, "until": "2999-01-01T00:00:00Z"},
              {"sku": "JAM", "price": {"amount": "4.00", "currency": "EUR"}},
              {"sku": "MUG", "price": {"amount": "7.00", "currency": "EUR"}},
              {"sku": "MUG", "price": {"amount": "6.00", "currency": "GBP"}, "taxRate": "0.2"}]}""";

    private final List<String> changes = new CopyOnWriteArrayList<>();
    private final List<String> queries = new CopyOnWriteArrayList<>();
    private final List<String> report = new ArrayList<>();
    private HttpServer server;
    private ShopPrices prices;

    @BeforeEach
    void start_the_shop() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/prices", exchange -> {
            if (exchange.getRequestMethod().equals("GET")) {
                String query = exchange.getRequestURI().getQuery();
                queries.add(query);
                var page = (ObjectNode) new ObjectMapper().readTree(LISTED);
                page.withArray("items")
                        .removeIf(it -> query.contains("sku=")
                                && !query.endsWith(it.get("sku").asText()));
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(page.toString().getBytes(UTF_8));
            } else {
                String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                changes.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body);
                exchange.sendResponseHeaders(204, -1);
            }
            exchange.close();
        });
        server.start();
        var shop = new Edge(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
        prices = new ShopPrices(shop, report::add, notes::add);
    }

    @AfterEach
    void stop_the_shop() {
        server.stop(0);
    }

    @Test
    void a_refused_import_neither_adds_nor_removes_anything() throws IOException {
        read("sku,currency,amount\nPOT,USD,30.00\nTEA,USD,12.00");

        assertThatThrownBy(() -> prices.importFrom(contents, REFUSE, true, false))
                .hasMessageContaining("PRICES_MISSING");

        assertThat(changes).isEmpty();
    }

    @Test
    void an_article_with_too_many_prices_is_named_before_anything_changes() throws IOException {
        var csv = new StringBuilder("sku,currency,amount,from,until\nPOT,EUR,30.00,,\n");
        for (int i = 0; i < 600; i++) {
            csv.append("JAM,EUR,3.00,%1$s,%1$s\n"
                    .formatted(LocalDate.of(2900, 1, 1).plusDays(2L * i)));
            if (i == 300) {
                read(csv.toString());
            }
        }

        assertThatThrownBy(() -> prices.importFrom(contents, KEEP, true, false))
                .hasMessageContainingAll("PRICES_TOO_MANY", "JAM would have 603 prices");
        assertThat(changes).isEmpty();
        assertThatThrownBy(() -> read(csv.toString()))
                .hasMessageContainingAll("JAM would have 600 prices", "lines 3, 4", "22 and 580 more)");
    }

    @Test
    void a_new_price_of_zero_is_imported_only_on_request() throws IOException {
        read("sku,currency,amount\nPOT,EUR,30.00\nMUG,EUR,0");

        assertThatThrownBy(() -> prices.importFrom(contents, REFUSE, true, false))
                .hasMessageContainingAll("PRICES_FREE", "MUG at EUR 0.00", "--allow-free")
                .hasMessageNotContaining("POT");
        assertThat(changes).isEmpty();

        prices.importFrom(contents, KEEP, false, true);
        assertThat(report).contains("Added:   MUG at EUR 0.00");
    }

    @Test
    void the_shop_is_asked_to_keep_the_missing_prices() throws IOException {
        read("sku,currency,amount\nTEA,USD,12.00");

        prices.importFrom(contents, KEEP, false, false);

        assertThat(changes).singleElement().asString().contains("POST", "12.00", "\"missing\":\"keep\"");
        assertThat(report)
                .containsExactly(
                        "Added:   TEA at USD 12.00", "Prices imported: 1. SKUs in the file: 1. Other SKUs were kept.");
    }

    @Test
    void a_short_file_reads_only_the_prices_of_its_own_articles() throws IOException {
        read("sku,currency,amount\nJAM,EUR,5.00\nPOT,EUR,30.00");

        prices.importFrom(contents, REFUSE, false, false);

        assertThat(queries).containsExactly("limit=200&sku=JAM", "limit=200&sku=POT");
        assertThat(report).contains("Removed: JAM at EUR 4.00", "Added:   JAM at EUR 5.00");
    }

    @Test
    void a_long_file_is_compared_with_the_whole_list() throws IOException {
        var csv = new StringBuilder("sku,currency,amount\nJAM,EUR,5.00\n");
        for (int i = 0; i < 50; i++) {
            csv.append("POT-%s,EUR,30.00\n".formatted(i));
        }
        read(csv.toString());

        prices.importFrom(contents, REFUSE, false, false);

        assertThat(queries).containsExactly("limit=200");
        assertThat(report).contains("Removed: JAM at EUR 4.00").noneMatch(it -> it.contains("MUG"));
    }

    @Test
    void a_long_file_with_a_price_that_lacks_its_rate_is_refused_before_its_first_request() throws IOException {
        var csv = new StringBuilder("sku,currency,amount\n");
        for (int i = 0; i < 50; i++) {
            csv.append("POT-%s,EUR,30.00\n".formatted(i));
        }
        read(csv + "CUP,GBP,3.00");

        assertThatThrownBy(() -> prices.importFrom(contents, REFUSE, false, false))
                .hasMessageContainingAll("TAX_RATE_REQUIRED", "CUP at GBP 3.00");
        assertThat(changes).isEmpty();
    }

    @Test
    void prices_with_the_longest_names_are_sent_in_requests_that_the_shop_accepts() throws IOException {
        var csv = new StringBuilder("sku,currency,amount,name,tax_rate\n");
        for (int i = 0; i < 150; i++) {
            csv.append("POT-%s,EUR,30.00,%s,19%%\n".formatted(i, "茶".repeat(200)));
        }
        read(csv.toString());

        prices.importFrom(contents, REFUSE, false, false);

        assertThat(changes).hasSize(2).allSatisfy(it -> {
            assertThat(it).contains("茶", "\"taxRate\":\"0.19\"");
            assertThat(it.getBytes(UTF_8)).hasSizeLessThan(64 * 1024);
        });
    }

    @Test
    void other_articles_are_removed_on_request_unless_the_file_mentions_them() throws IOException {
        read("sku,currency,amount\nMUG\nJAM,EUR,4.00");

        prices.importFrom(contents, REFUSE, true, false);

        assertThat(changes)
                .filteredOn(it -> it.contains("sku"))
                .singleElement()
                .asString()
                .contains("DELETE", "TEA");
        assertThat(notes).anyMatch(it -> it.startsWith("Kept the prices of MUG"));
        assertThat(report)
                .containsExactly(
                        "Removed: TEA at EUR 10.00 until 2999-01-01T00:00:00Z",
                        "Prices imported: 1. SKUs in the file: 1. Other SKUs removed: 1.");
    }
}
