package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Owner;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import io.micronaut.context.annotation.Property;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@MicronautTest(transactional = false)
@Property(name = "micronaut.security.enabled", value = "true")
@Property(name = "edge.security.secret", value = TestTokens.SECRET)
@Property(name = "edge.rate-limit.per-second", value = "1")
@Property(name = "edge.rate-limit.burst", value = "10")
class RateLimitTest {

    @Inject
    Announced announced;

    @Inject
    TestClient caller;

    private final AtomicInteger claims = new AtomicInteger();

    @AfterEach
    void nobodyIsLeft() {
        announced.all().clear();
    }

    @Test
    void who_asks_too_much_is_told_when_to_come_back_and_nobody_else_is() {
        String ada = TestTokens.customer();
        Answer refused = firstRefused(() -> as(ada, "/safe/mine"));

        refused.problem(429, "TOO_MANY_REQUESTS");
        assertThat(refused.header("Retry-After")).isIn("1", "2");
        String bob = TestTokens.signed(it -> it.subject(UUID.randomUUID().toString()));
        assertThat(as(bob, "/safe/mine").status()).isEqualTo(200);
    }

    @Test
    void who_shows_no_token_is_known_by_the_address_and_by_no_other_that_it_claims() {
        announced.all().add(Announced.instance("carrier", "192.0.2.7", 1));
        var claimed = new AtomicInteger();

        firstRefused(() -> passedOnFrom("192.0.2." + claimed.incrementAndGet())).problem(429, "TOO_MANY_REQUESTS");
        assertThat(as(TestTokens.operator(), "/safe/open").status()).isEqualTo(200);
    }

    @Test
    void whoever_comes_through_another_edge_is_known_by_the_address_that_it_was_asked_from() {
        announced.all().add(Announced.instance("carrier", "127.0.0.1", 1));

        firstRefused(() -> passedOnFrom("192.0.2.1")).problem(429, "TOO_MANY_REQUESTS");
        assertThat(passedOnFrom("192.0.2.2").status()).isEqualTo(200);
        assertThat(passedOnFrom("\"[2001:db8::1]\"").status()).isEqualTo(200);
    }

    @Test
    void whoever_looks_at_the_page_has_not_spent_what_may_be_asked_of_the_service() {
        String cecil = TestTokens.signed(it -> it.subject(UUID.randomUUID().toString()));

        assertThat(refusalsBefore429(200, () -> as(cecil, "/safe/page")))
                .as("ten times the burst")
                .isGreaterThanOrEqualTo(100);
        assertThat(as(cecil, "/safe/mine").status()).isEqualTo(200);
    }

    @Test
    void the_paths_of_a_service_that_registered_over_http_have_the_same_limits() {
        announced.all().add(Announced.instance("carrier", "127.0.0.1", 1));
        try (var depot = new Owner("depot", "/shelves")) {
            announced.all().add(Announced.foreign(depot.instance()));
            String erin = TestTokens.signed(it -> it.subject(UUID.randomUUID().toString()));
            var ownTokens = new AtomicInteger();

            int passed = refusalsBefore429(200, () -> refusedFrom("192.0.2.21", "/shelves", ""))
                    + refusalsBefore429(200, () -> refusedFrom("192.0.2.22", "/services/depot/shelves", ""))
                    + refusalsBefore429(
                            200, () -> refusedFrom("192.0.2.23", "/shelves", "Bearer own" + ownTokens.addAndGet(1)))
                    + refusalsBefore429(200, () -> refusedFrom("192.0.2.21", "/shelves", "Bearer " + erin));

            assertThat(depot.asked()).hasSize(passed).hasSizeGreaterThanOrEqualTo(40);
            for (int i = 0; i < 20; i++) {
                assertThat(as(TestTokens.operator(), "/shelves").status()).isEqualTo(200);
            }
        }
    }

    private Answer passedOnFrom(String address) {
        // The first is what a client may claim, the last what the edge has seen.
        String claimed = "for=198.51.100." + claims.incrementAndGet();
        return caller.get("/safe/open", "Forwarded", claimed, "Forwarded", "for=" + address + ";host=\"x\";proto=http");
    }

    @Test
    void who_is_refused_for_want_of_a_good_token_is_counted_too() {
        announced.all().add(Announced.instance("carrier", "127.0.0.1", 1));
        String expired = TestTokens.signed(it -> it.expirationTime(TestTokens.in(-3600)));

        assertThat(refusalsBefore429(401, () -> refusedFrom("192.0.2.11", "/safe/mine", "")))
                .isBetween(10, 60);
        assertThat(refusalsBefore429(401, () -> refusedFrom("192.0.2.12", "/safe/mine", "Bearer " + expired)))
                .isBetween(10, 60);
        assertThat(refusalsBefore429(401, () -> refusedFrom("192.0.2.13", "/safe/open", "Bearer nonsense")))
                .isBetween(10, 60);
    }

    @Test
    void a_429_has_a_challenge_only_in_the_place_of_a_401() {
        announced.all().add(Announced.instance("carrier", "127.0.0.1", 1));

        Answer withoutToken = await().pollInterval(Duration.ofMillis(1))
                .until(() -> refusedFrom("192.0.2.31", "/safe/mine", ""), it -> it.status() == 429);

        assertThat(withoutToken.header("WWW-Authenticate")).isEqualTo("Bearer");
        assertThat(firstRefused(() -> passedOnFrom("192.0.2.32")).header("WWW-Authenticate"))
                .isNull();
    }

    @Test
    void a_customer_who_asks_for_what_operators_may_is_counted_too() {
        String dora = TestTokens.signed(it -> it.subject(UUID.randomUUID().toString()));

        assertThat(refusalsBefore429(403, () -> as(dora, "/services"))).isBetween(10, 60);
    }

    @Test
    void health_is_told_however_much_was_asked_from_the_same_address() {
        long begun = System.nanoTime();
        refusalsBefore429(401, () -> caller.get("/safe/mine"));

        for (String health : List.of("/health", "/health/liveness", "/health/readiness")) {
            for (int i = 0; i < 12; i++) {
                assertThat(caller.get(health).status()).isEqualTo(200);
            }
        }
        // One more is allowed each second.
        long allowed = refusalsBefore429(401, () -> caller.get("/safe/mine"));
        assertThat(allowed)
                .isLessThanOrEqualTo(
                        1 + Duration.ofNanos(System.nanoTime() - begun).toSeconds());
    }

    private static int refusalsBefore429(int refusal, Supplier<Answer> question) {
        for (int refusals = 0; refusals < 2000; refusals++) {
            Answer answer = question.get();
            if (answer.status() == 429) {
                answer.problem(429, "TOO_MANY_REQUESTS");
                assertThat(answer.header("Retry-After")).isIn("1", "2");
                return refusals;
            }
            assertThat(answer.status()).isEqualTo(refusal);
        }
        throw new AssertionError("2000 requests were answered " + refusal);
    }

    private Answer refusedFrom(String address, String path, String authorization) {
        return authorization.isEmpty()
                ? caller.get(path, "Forwarded", "for=" + address)
                : caller.get(path, "Forwarded", "for=" + address, "Authorization", authorization);
    }

    @Test
    void operators_may_ask_as_much_as_they_like() {
        for (int i = 0; i < 50; i++) {
            assertThat(as(TestTokens.operator(), "/safe/mine").status()).isEqualTo(200);
        }
    }

    private Answer as(String token, String path) {
        return caller.get(path, "Authorization", "Bearer " + token);
    }

    private static Answer firstRefused(Supplier<Answer> question) {
        for (int i = 0; i < 200; i++) {
            Answer answer = question.get();
            if (answer.status() != 200) {
                assertThat(i).as("let in before").isGreaterThanOrEqualTo(10);
                return answer;
            }
        }
        throw new AssertionError("200 requests were let in");
    }
}
