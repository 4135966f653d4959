package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.ECKey;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Isolated, because every application that starts resets the log configuration. */
@Isolated
class MisdirectedTokensTest {

    private static final ClaimSettings CLAIMS = TokenVerifierTest.names("roles", "sub", "customer", "operator");

    private final Logger logger = (Logger) LoggerFactory.getLogger(MisdirectedTokens.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final TokenVerifier verifier = new TokenVerifier(
            new SecuritySettings(TestTokens.SECRET, null, null, "warren", "warren"),
            CLAIMS,
            null,
            InstantSource.system());

    @BeforeEach
    void record_the_log() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stop_recording() {
        logger.detachAppender(log);
    }

    @Test
    void a_wrong_audience_is_logged_once_with_both_values_and_without_the_token() {
        String token = TestTokens.signed(it -> it.audience(List.of("account", "crm")));

        refuse(verifier, token);
        refuse(verifier, token);

        assertThat(lines())
                .singleElement()
                .asString()
                .contains("the issuer \"warren\" and the audience \"account, crm\"", "audience is \"warren\"")
                .doesNotContain(token.split("\\."));
    }

    @Test
    void a_value_is_escaped_and_shortened() {
        refuse(verifier, TestTokens.signed(it -> it.issuer("a\n\"b\u0085" + "c".repeat(500))));

        assertThat(lines()).singleElement().asString().contains("\"a\\n\\\"b?" + "c".repeat(95) + "…\"");
    }

    @Test
    void other_refusals_are_not_logged_and_do_not_use_up_the_limit() {
        refuse(verifier, TestTokens.signed(JWSAlgorithm.HS256, "x".repeat(64), it -> it.issuer("forged")));
        refuse(verifier, TestTokens.signed(it -> it.subject(null)));
        refuse(verifier, TestTokens.signed(it -> it.issuer(null)));

        assertThat(lines()).singleElement().asString().contains("the issuer (none)");
    }

    @Test
    void an_identity_providers_token_is_checked_only_with_keys_that_are_already_fetched() {
        ECKey key = TestIssuer.newKey("current");
        try (var issuer = new TestIssuer(key.toPublicJWK());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var keys = new IssuerKeys(issuer.url(), Clock.systemUTC(), threads);
            keys.refreshIfDue();
            await().until(() -> keys.state().fetchedAt() != null);
            var settings = new SecuritySettings(null, null, issuer.url(), TestIssuer.NAME + "/", "warren");
            var mistyped = new TokenVerifier(settings, CLAIMS, keys, InstantSource.system());

            refuse(mistyped, TestIssuer.signed(TestIssuer.newKey("unknown")));
            assertThat(lines()).isEmpty();
            refuse(mistyped, TestIssuer.signed(key));

            assertThat(lines()).singleElement().asString().contains(TestIssuer.NAME + "\"", TestIssuer.NAME + "/\"");
            assertThat(issuer.timesAsked()).isOne();
        }
    }

    private static void refuse(TokenVerifier verifier, String token) {
        assertThatThrownBy(() -> verifier.verify(token)).hasMessageContaining("TOKEN_INVALID");
    }

    private List<String> lines() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
