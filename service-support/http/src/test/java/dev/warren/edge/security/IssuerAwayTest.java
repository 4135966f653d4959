package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.jwk.ECKey;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.test.support.TestPropertyProvider;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What callers and operators see of an issuer that is not there when the service starts, and later goes away again. */
@MicronautTest(transactional = false)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class IssuerAwayTest implements TestPropertyProvider {

    private final ECKey current = TestIssuer.newKey("current");
    private final ECKey next = TestIssuer.newKey("next");
    private final TestIssuer issuer = new TestIssuer(current.toPublicJWK());

    @Inject
    TestClient caller;

    @Override
    public Map<String, String> getProperties() {
        issuer.goAway();
        return Map.of(
                "micronaut.security.enabled",
                "true",
                "edge.security.issuer",
                TestIssuer.NAME,
                "edge.security.jwks-url",
                issuer.url().toString());
    }

    @AfterAll
    void stop() {
        issuer.close();
    }

    @Test
    void the_service_starts_without_it_and_outlives_it() {
        mustComeBack(as(current, "/safe/mine"));
        assertThat(caller.get("/health/liveness").status()).isEqualTo(200);
        assertThat(caller.get("/health/readiness").status()).isEqualTo(503);
        assertThat(caller.get("/safe/open").status()).isEqualTo(200);

        issuer.comeBack();
        await().untilAsserted(
                        () -> assertThat(as(current, "/safe/mine").status()).isEqualTo(200));
        assertThat(caller.get("/health/readiness").status()).isEqualTo(200);

        issuer.goAway();
        mustComeBack(as(next, "/safe/mine"));
        assertThat(as(current, "/safe/mine").status()).isEqualTo(200);
        assertThat(caller.get("/health/readiness").status()).isEqualTo(200);

        issuer.comeBack();
        issuer.keepSilent();
        mustComeBack(as(next, "/safe/mine"));
        assertThat(as(current, "/safe/mine").status()).isEqualTo(200);
        issuer.publish(current.toPublicJWK(), next.toPublicJWK());
        issuer.answerAgain();
        await().untilAsserted(() -> assertThat(as(next, "/safe/mine").status()).isEqualTo(200));
    }

    private static void mustComeBack(Answer answer) {
        answer.problem(503, "ISSUER_AWAY");
        assertThat(answer.header("Retry-After")).isEqualTo("1");
        assertThat(answer.header("WWW-Authenticate")).isEqualTo("Bearer");
    }

    private Answer as(ECKey key, String path) {
        return caller.get(path, "Authorization", "Bearer " + TestIssuer.signed(key));
    }
}
