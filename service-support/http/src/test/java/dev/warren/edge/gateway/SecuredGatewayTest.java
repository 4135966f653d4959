package dev.warren.edge.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Owner;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.messaging.registry.Profile;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.test.support.TestPropertyProvider;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@MicronautTest(transactional = false)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecuredGatewayTest implements TestPropertyProvider {

    private static final Profile FOREIGN = new Profile(true, true, List.of(), List.of(), List.of(), Map.of());

    @Inject
    Announced announced;

    @Inject
    TestClient caller;

    @Override
    public Map<String, String> getProperties() {
        return Map.of(
                "micronaut.security.enabled", "true",
                "edge.security.secret", TestTokens.SECRET,
                "warren.gateway.routes", "path=/offers to=catalogue");
    }

    @AfterEach
    void forgetInstances() {
        announced.all().clear();
    }

    @Test
    void only_an_operator_reaches_a_service_that_checks_no_tokens_by_its_name_or_id() {
        try (var loyalty = new Owner("loyalty")) {
            announced.all().add(loyalty.instance());

            assertOnlyForOperators(loyalty, "/services/loyalty/points");
            assertOnlyForOperators(loyalty, "/services/" + loyalty.instance().id() + "/points");
            assertThat(loyalty.asked().getLast().header("Authorization")).startsWith("Bearer ");
        }
    }

    @Test
    void the_path_of_a_foreign_instance_is_public_only_if_it_checks_tokens() {
        try (var counts = new Owner("counts", "/counts")) {
            announced.all().add(Announced.with(counts.instance(), FOREIGN));
            assertOnlyForOperators(counts, "/counts");

            announced.all().set(0, Announced.with(counts.instance(), FOREIGN.withChecksTokens(true)));
            assertThat(caller.get("/counts").status()).isEqualTo(200);
        }
    }

    @Test
    void a_caller_without_a_token_reaches_only_the_instances_that_check_tokens() {
        try (var checking = new Owner("stock");
                var other = new Owner("stock")) {
            announced.all().add(Announced.with(checking.instance(), Profile.UNKNOWN.withChecksTokens(true)));
            announced.all().add(other.instance());

            for (int i = 0; i < 4; i++) {
                assertThat(caller.get("/services/stock/articles").status()).isEqualTo(200);
            }
            assertThat(other.asked()).isEmpty();
            assertOnlyForOperators(other, "/services/" + other.instance().id() + "/articles");
        }
    }

    @Test
    void a_route_in_a_heartbeat_and_a_routing_rule_open_only_their_own_paths() {
        try (var catalogue = new Owner("catalogue", "/products")) {
            announced.all().add(catalogue.instance());

            assertThat(caller.get("/products").status()).isEqualTo(200);
            assertThat(caller.get("/offers").status()).isEqualTo(200);
            assertOnlyForOperators(catalogue, "/services/catalogue/costs");
        }
    }

    private void assertOnlyForOperators(Owner owner, String path) {
        int asked = owner.asked().size();
        Answer anonymous = caller.get(path);
        anonymous.problem(401, "TOKEN_MISSING");
        assertThat(anonymous.text()).contains(owner.instance().service(), "checksTokens");
        assertThat(anonymous.header("WWW-Authenticate")).isEqualTo("Bearer");
        as("nonsense", path).problem(401, "TOKEN_INVALID");
        as(TestTokens.customer(UUID.randomUUID().toString()), path).problem(403, "FORBIDDEN");
        as(TestTokens.support(), path).problem(403, "FORBIDDEN");
        as(TestTokens.registrant(), path).problem(403, "FORBIDDEN");
        assertThat(owner.asked()).hasSize(asked);

        assertThat(as(TestTokens.operator(), path).status()).isEqualTo(200);
        assertThat(owner.asked()).hasSize(asked + 1);
    }

    private Answer as(String token, String path) {
        return caller.get(path, "Authorization", "Bearer " + token);
    }
}
