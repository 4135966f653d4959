package dev.warren.users.http;

import static dev.warren.users.OpenOrdersReplies.ofOrderService;
import static dev.warren.users.OpenOrdersReplies.ofPaymentService;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.AccessMatrix;
import dev.warren.fixtures.AccessMatrix.Owners;
import dev.warren.fixtures.DocumentedAccess;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.requests.Requests;
import dev.warren.users.Infrastructure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.yaml.snakeyaml.Yaml;

/** Who may do what. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AccessIT {

    private static final String LIMIT = "{\"amount\":\"100.00\",\"currency\":\"EUR\"}";
    private static final String SOMEBODY =
            "{\"name\":\"Somebody\",\"email\":\"somebody@example.org\",\"creditLimit\":%s}".formatted(LIMIT);

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService(RunningService.SECURED);

    @BeforeAll
    void awaitRequests() {
        await().until(service.bean(Requests.class)::isOpen);
    }

    @Test
    void everybody_may_do_what_the_matrix_says_and_nothing_else() throws Exception {
        String ada = register(TestTokens.operator(), SOMEBODY).id();
        String bob = register(TestTokens.operator(), SOMEBODY).id();

        try (var orders = ofOrderService(surroundings.vhost());
                var payments = ofPaymentService(surroundings.vhost())) {
            assertThat(new AccessMatrix(service.uri(), new Owners(ada, ada, bob, bob))
                            .operators("POST /users", SOMEBODY)
                            .ownList("GET /users")
                            .owners("GET /users/{id}", 200, null)
                            .andSupport()
                            .operators("GET /users/{id}/notes", null)
                            .andSupport()
                            .operators("POST /users/{id}/notes", "{}")
                            .andSupport()
                            // The other services do not serve HTTP here.
                            .owners("GET /users/{id}/export", 503, null)
                            .owners("PATCH /users/{id}", 200, "{\"name\":\"Somebody Else\"}")
                            .operators("PUT /users/{id}/credit-limit", LIMIT)
                            .operators("DELETE /users/{id}/credit-limit", "")
                            .owners("DELETE /users/{id}", 202, "")
                            .violations(service.routes()))
                    .isEmpty();
        }
    }

    @Test
    void a_customer_with_an_open_order_or_payment_is_erased_only_if_an_operator_insists() throws Exception {
        String ada = register(TestTokens.operator(), SOMEBODY).id();
        UUID order = UUID.randomUUID();

        try (var orders = ofOrderService(surroundings.vhost(), order);
                var payments = ofPaymentService(surroundings.vhost())) {
            assertThat(erase(ada, TestTokens.customer(ada))
                            .problem(409, "OPEN_ORDERS")
                            .toString())
                    .contains("not finished: " + order)
                    .doesNotContain("dispute", "force");
            assertThat(erase(ada, TestTokens.operator())
                            .problem(409, "OPEN_ORDERS")
                            .toString())
                    .contains("not finished: " + order, "/returns", "?force=true");
        }
        try (var orders = ofOrderService(surroundings.vhost());
                var payments = ofPaymentService(surroundings.vhost(), order)) {
            assertThat(erase(ada, TestTokens.customer(ada))
                            .problem(409, "OPEN_ORDERS")
                            .toString())
                    .contains("dispute: " + order)
                    .doesNotContain("not finished");
            erase(ada + "?force=false", TestTokens.operator()).problem(409, "OPEN_ORDERS");
            erase(ada + "?force=true", TestTokens.customer(ada)).problem(403, "FORBIDDEN");
            assertThat(isErased(ada)).isFalse();

            assertThat(erase(ada + "?force=true", TestTokens.operator()).status())
                    .isEqualTo(202);
            assertThat(isErased(ada)).isTrue();
            assertThat(erase(ada, TestTokens.customer(ada)).status())
                    .as("a repeated erasure")
                    .isEqualTo(202);
        }
    }

    @Test
    void a_customer_is_not_erased_while_a_service_does_not_reply() throws Exception {
        String ada = register(TestTokens.operator(), SOMEBODY).id();

        try (var orders = ofOrderService(surroundings.vhost())) {
            erase(ada, TestTokens.operator()).problem(503, "UNAVAILABLE");
        }
        assertThat(isErased(ada)).isFalse();
    }

    private Answer erase(String user, String token) {
        return service.client().send("DELETE", "/users/" + user, "", "Authorization", "Bearer " + token);
    }

    private boolean isErased(String user) {
        return surroundings.count("accounts where name is null and user_id = '%s'".formatted(user)) == 1;
    }

    @Test
    void the_same_idempotency_key_of_another_caller_is_another_key() {
        String olga = TestTokens.operator();
        String otto = TestTokens.operator("otto");
        String eve = SOMEBODY.replace("Somebody", "Eve");

        var first = register(olga, SOMEBODY, "Idempotency-Key", "key");
        var others = register(otto, eve, "Idempotency-Key", "key");
        var again = register(olga, SOMEBODY, "Idempotency-Key", "key");

        assertThat(others.header("Idempotent-Replayed")).isNull();
        assertThat(others.text()).contains("Eve").doesNotContain("Somebody", first.id());
        assertThat(again.header("Idempotent-Replayed")).isEqualTo("true");
        assertThat(again.id()).isEqualTo(first.id());
    }

    private Answer register(String token, String body, String... headers) {
        var all = Stream.concat(Stream.of("Authorization", "Bearer " + token), Stream.of(headers));
        var registered = service.client().post("/users", body, all.toArray(String[]::new));
        registered.json(201);
        return registered;
    }

    @Test
    void the_openapi_document_states_who_is_admitted() throws Exception {
        Object document =
                new Yaml().load(Files.readString(Path.of("../order-service/src/main/resources/openapi.yaml")));

        assertThat(new DocumentedAccess(service.uri(), service.routes()).violations(document))
                .isEmpty();
    }
}
