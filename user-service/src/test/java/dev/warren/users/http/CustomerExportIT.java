package dev.warren.users.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.users.Infrastructure;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class CustomerExportIT {

    private static final UnaryOperator<String> TWO_PAGES = query -> query.endsWith("&cursor=next")
            ? "{\"items\":[{\"id\":\"second\"}],\"nextCursor\":null}"
            : "{\"items\":[{\"id\":\"Käse\"}],\"nextCursor\":\"next\"}";
    private static final UnaryOperator<String> ONLY_THE_FIRST_PAGE =
            query -> query.contains("cursor") ? null : TWO_PAGES.apply(query);

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService(settings());
    private final FakeServices others = service.bean(FakeServices.class);
    private final String operator = "Bearer " + TestTokens.operator();
    private String ada;

    private static Map<String, String> settings() {
        var settings = new HashMap<>(RunningService.SECURED);
        settings.put(FakeServices.ENABLED, "true");
        return settings;
    }

    @BeforeEach
    void a_customer_and_all_services_but_order_service() throws IOException {
        others.stopAll();
        others.start("payment-service", false, query -> "{\"items\":[{\"id\":\"paid\"}],\"nextCursor\":null}");
        others.start("notification-service", false, query -> "{\"items\":[],\"nextCursor\":null}");
        ada = service.client()
                .post("/users", "{\"name\":\"Ada\",\"email\":\"ada@example.org\"}", "Authorization", operator)
                .id();
        surroundings.run("""
                insert into addresses values (gen_random_uuid(), '%s', 'a', '{"city":"Köln"}'),
                    (gen_random_uuid(), gen_random_uuid(), 'a', '{"city":"Elsewhere"}')""".formatted(ada));
        surroundings.run("""
                insert into notes (id, user_id, order_id, text, by_whom, at)
                values (gen_random_uuid(), '%s', gen_random_uuid(), 'Called twice', 'sam', now())""".formatted(ada));
    }

    @Test
    void a_customer_gets_all_pages_of_every_service_with_their_own_token_and_no_notes() throws IOException {
        others.start("order-service", false, TWO_PAGES);
        String token = "Bearer " + TestTokens.customer(ada);

        Answer answer = export(token);

        JsonNode data = answer.json(200);
        assertThat(data.fieldNames())
                .toIterable()
                .containsExactly("user", "addresses", "orders", "payments", "notifications");
        assertThat(data.at("/user/email").asText()).isEqualTo("ada@example.org");
        assertThat(data.get("addresses")).hasToString("[{\"city\":\"Köln\"}]");
        assertThat(data.get("orders")).hasToString("[{\"id\":\"Käse\"},{\"id\":\"second\"}]");
        assertThat(data.get("payments")).hasToString("[{\"id\":\"paid\"}]");
        assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
        assertThat(others.requests)
                .map(it -> it.replace(ada, "ADA").replace(token, "TOKEN"))
                .containsExactly(
                        "/orders?userId=ADA&limit=100 TOKEN",
                        "/orders?userId=ADA&limit=100&cursor=next TOKEN",
                        "/payments?userId=ADA&limit=100 TOKEN",
                        "/notifications?userId=ADA&limit=100 TOKEN");
    }

    @Test
    void an_operator_also_gets_the_notes() throws IOException {
        others.start("order-service", false, TWO_PAGES);

        assertThat(export(operator).json(200).get("notes").findValuesAsText("text"))
                .containsExactly("Called twice");
    }

    @Test
    void a_list_that_breaks_off_is_503_until_another_instance_returns_all_of_it() throws IOException {
        others.start("order-service", false, TWO_PAGES).stop(0);
        others.start("order-service", false, ONLY_THE_FIRST_PAGE);
        export(operator).problem(503, "UNAVAILABLE");

        others.start("order-service", false, TWO_PAGES);
        assertThat(export(operator).json(200).get("orders")).hasSize(2);
    }

    @Test
    void an_instance_that_was_registered_over_http_does_not_get_the_token() throws IOException {
        others.start("order-service", true, TWO_PAGES);

        export(operator).problem(503, "UNAVAILABLE");
        assertThat(others.requests).isEmpty();
    }

    @Test
    void a_list_that_is_too_long_is_refused_with_the_remedy() throws IOException {
        others.start(
                "order-service",
                false,
                query -> "{\"items\":[{\"id\":\"%s\"}],\"nextCursor\":\"next\"}".formatted("x".repeat(1_000_000)));

        assertThat(export(operator).problem(409, "CONFLICT").get("detail").asText())
                .contains("8 MB", "GET /orders?userId=" + ada);
    }

    @Test
    void a_list_that_its_service_finds_too_long_is_refused_before_a_page_is_read() throws IOException {
        others.start("order-service", false, TWO_PAGES);
        others.listSize = 8_000_001;

        assertThat(export(operator).problem(409, "CONFLICT").get("detail").asText())
                .contains("8 MB", "GET /orders?userId=" + ada);
        assertThat(others.requests).hasSize(1);
    }

    @Test
    void too_many_addresses_are_refused_with_the_remedy() throws IOException {
        others.start("order-service", false, TWO_PAGES);
        surroundings.run("""
                insert into addresses select gen_random_uuid(), '%s', n::text, to_json(repeat('x', 2000))::text
                from generate_series(1, 4001) n""".formatted(ada));

        assertThat(export(operator).problem(409, "CONFLICT").get("detail").asText())
                .contains("8 MB", "/address");
    }

    @Test
    void simultaneous_exports_are_built_one_after_the_other() throws Exception {
        others.start("order-service", false, TWO_PAGES);
        Callable<Answer> export = () -> export(operator);

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var answer : threads.invokeAll(Collections.nCopies(4, export))) {
                answer.get().json(200);
            }
        }

        assertThat(String.join(
                        "",
                        others.requests.stream().map(it -> it.substring(0, 2)).toList()))
                .isEqualTo("/o/o/p/n".repeat(4));
    }

    @Test
    void a_user_who_is_erased_during_the_export_is_gone() throws IOException {
        others.start("order-service", false, query -> {
            service.client().send("DELETE", "/users/" + ada + "?force=true", "", "Authorization", operator);
            return TWO_PAGES.apply(query);
        });

        export(operator).problem(410, "GONE");
    }

    private Answer export(String authorization) {
        return service.client().get("/users/" + ada + "/export", "Authorization", authorization);
    }
}
