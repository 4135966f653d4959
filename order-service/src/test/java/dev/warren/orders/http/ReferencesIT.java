package dev.warren.orders.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.Search;
import dev.warren.orders.RunningOrderService;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ReferencesIT {

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(Map.of());

    @Test
    void an_order_has_the_field_only_if_it_has_a_reference_also_with_a_price_list() {
        assertThat(service.post("/orders", Bodies.anOrder()).json(202).has("reference"))
                .isFalse();
        service.post("/prices", """
                {"prices": [{"sku": "JAM", "price": {"amount": "3.00", "currency": "EUR"}}]}""");
        try {
            String body =
                    Bodies.order("{\"sku\":\"JAM\",\"quantity\":1}").replace("],", "],\"reference\":\" <b>{a,b}\",");
            String order = service.post("/orders", body).id();

            assertThat(service.get("/orders/" + order)
                            .json(200)
                            .get("reference")
                            .asText())
                    .isEqualTo(" <b>{a,b}");
        } finally {
            service.delete("/prices?sku=JAM");
        }
    }

    @Test
    void a_malformed_reference_is_rejected() {
        for (String wrong : List.of("", "é", "a\\n", "\\u0000", "a".repeat(65))) {
            service.post("/orders", Bodies.withReference(wrong)).problem(400, "INVALID_VALUE");
        }
        for (String wrong : List.of("", "%C3%A9", "%00", "a".repeat(65))) {
            service.get("/orders?reference=" + wrong).problem(400, "INVALID_VALUE");
        }
    }

    @Test
    void another_reference_under_the_same_key_is_a_reused_key() {
        String[] key = {"Idempotency-Key", "key"};

        assertThat(place("first", key)).isEqualTo(place("first", key));
        service.post("/orders", Bodies.withReference("second"), key).problem(422, "IDEMPOTENCY_KEY_REUSED");
        service.post("/orders", Bodies.anOrder(), key).problem(422, "IDEMPOTENCY_KEY_REUSED");
    }

    @ParameterizedTest
    @CsvSource({"reference, cart-7", "q, cart-8", "q, #1042", "q, 2026-17-42"})
    void a_reference_is_matched_exactly_and_page_by_page(String parameter, String reference) throws Exception {
        String older = place(reference);
        String newer = place(reference);
        List.of(reference + "0", reference.substring(0, 4), "CART-7", "CART-8").forEach(this::place);
        String query = parameter + "=" + URLEncoder.encode(reference, UTF_8);

        try (var users = service.somebodyAnswersSearches(search -> new Search.Hits(List.of()))) {
            assertThat(ids(query)).containsExactly(newer, older);
            assertThat(ids(query + "&limit=1")).containsExactly(newer, older);
            service.cancel(older).json(202);
            assertThat(ids(query + "&status=CANCELLED")).containsExactly(older);
        }
    }

    @Test
    void a_search_without_an_exact_match_finds_a_reference_in_any_case_and_by_its_end() throws Exception {
        String older = place("BASKET-5501");
        String newer = place("web-5501");
        place("BASKET-55010");

        try (var users = service.somebodyAnswersSearches(search -> new Search.Hits(List.of()))) {
            assertThat(ids("q=basket-5501")).containsExactly(older);
            assertThat(ids("q=5501&limit=1")).containsExactly(newer, older);
            assertThat(ids("q=501")).isEmpty();
            assertThat(ids("reference=basket-5501")).isEmpty();
        }
    }

    @Test
    void a_reference_follows_the_other_matches_of_a_search_and_never_displaces_them() {
        String body = Bodies.order(Bodies.item("TEA", "1", "77.31", "EUR"));
        String first = service.post("/orders", body).id();
        String second = service.post("/orders", body.replace("],", "],\"reference\":\"77.31\","))
                .id();
        String byReference = place("77.31");

        assertThat(ids("q=77.31")).containsExactly(second, first, byReference);
        assertThat(service.get("/orders/searches?limit=1").text()).contains("Amount", byReference);
        assertThat(ids("q=77.31&limit=1")).containsExactly(second, first);
        assertThat(ids("q=77.31&reference=77.31")).containsExactly(second, byReference);
    }

    private String place(String reference, String... headers) {
        return service.post("/orders", Bodies.withReference(reference), headers).id();
    }

    /** Reads all pages. */
    private List<String> ids(String query) {
        JsonNode page = service.get("/orders?" + query).json(200);
        var ids = new ArrayList<>(page.findValuesAsText("id"));
        while (page.hasNonNull("nextCursor")) {
            page = service.get("/orders?" + query + "&cursor="
                            + page.get("nextCursor").asText())
                    .json(200);
            ids.addAll(page.findValuesAsText("id"));
        }
        return ids;
    }
}
