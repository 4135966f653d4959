package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.SignedJWT;
import dev.warren.edge.problem.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An issuer rotates its keys, is slow, away, or out of its mind, and comes back. */
@Tag("slow")
class IssuerKeysTest {

    private static final String GOOD = "good";

    private final ECKey current = TestIssuer.newKey("current");
    private final ECKey next = TestIssuer.newKey("next");
    private final TestIssuer issuer = new TestIssuer(current.toPublicJWK());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private Instant now = Instant.parse("2026-01-31T12:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final SecuritySettings settings =
            new SecuritySettings(null, null, issuer.url(), TestIssuer.NAME, SecuritySettings.DEFAULT_NAME);
    private final IssuerKeys keys = new IssuerKeys(issuer.url(), clock, threads);
    private final TokenVerifier verifier = new TokenVerifier(
            settings,
            new ClaimSettings(
                    "roles",
                    "sub",
                    "customer",
                    "operator",
                    Roles.SUPPORT,
                    Roles.LISTENER,
                    Roles.REGISTRANT,
                    Roles.READER,
                    Roles.WAREHOUSE),
            keys,
            InstantSource.system());

    @AfterEach
    void stop() {
        issuer.close();
        threads.close();
    }

    @Test
    void a_new_key_is_fetched_once_when_the_first_tokens_name_it() {
        theKeysAreKnown();
        issuer.publish(current.toPublicJWK(), next.toPublicJWK());
        var callers = Stream.generate(() -> CompletableFuture.supplyAsync(() -> verdict(next), threads))
                .limit(20)
                .toList();

        assertThat(callers).allSatisfy(verdict -> assertThat(verdict.join()).isEqualTo(GOOD));
        assertThat(issuer.timesAsked()).isEqualTo(2);
    }

    @Test
    void a_key_that_is_replaced_under_the_same_id_is_no_reason_for_a_refusal() {
        theKeysAreKnown();
        ECKey replaced = TestIssuer.newKey("current");
        issuer.publish(replaced.toPublicJWK());

        assertThat(verdict(replaced)).isEqualTo(GOOD);
        assertThat(verdict(current)).isEqualTo("401 TOKEN_INVALID");
    }

    @Test
    void a_key_that_the_issuer_takes_back_is_good_for_five_minutes_more() {
        theKeysAreKnown();
        issuer.publish(next.toPublicJWK());

        keys.refreshIfDue();
        assertThat(verdict(current)).isEqualTo(GOOD);
        now = now.plus(Duration.ofMinutes(5));
        keys.refreshIfDue();
        await().untilAsserted(() -> assertThat(verdict(current)).isEqualTo("401 TOKEN_INVALID"));
    }

    @Test
    void a_clock_that_is_set_back_does_not_make_old_keys_good_for_as_long() {
        theKeysAreKnown();
        issuer.publish(next.toPublicJWK());

        now = now.minus(Duration.ofHours(1));
        keys.refreshIfDue();
        await().untilAsserted(() -> assertThat(verdict(current)).isEqualTo("401 TOKEN_INVALID"));
    }

    @ParameterizedTest
    @CsvSource({
        "200, <html><body>Down for maintenance</body></html>",
        "200, '{\"keys\":[]}'",
        "200, '{}'",
        "200, ''",
        "500, '{\"keys\":[]}'",
        "404, Not Found"
    })
    void whatever_an_issuer_says_when_it_is_not_well_the_known_keys_stay_good(int status, String body) {
        theKeysAreKnown();
        issuer.answer(status, body);
        now = now.plus(Duration.ofDays(1));
        keys.refresh(keys.state());

        assertThat(keys.state().failure()).isNotBlank();
        assertThat(verdict(current)).isEqualTo(GOOD);
        assertThat(verdict(next)).isEqualTo("503 ISSUER_AWAY");
    }

    @Test
    void keys_that_only_encrypt_are_none() {
        theKeysAreKnown();
        issuer.publish(
                new ECKey.Builder(next.toPublicJWK()).keyUse(KeyUse.ENCRYPTION).build());
        keys.refresh(keys.state());

        assertThat(keys.state().failure()).contains("none of the 1 published keys is an RSA or EC signing key");
        assertThat(verdict(current)).isEqualTo(GOOD);
    }

    @Test
    void an_issuer_that_is_away_is_missed_by_new_keys_only_until_it_is_back() {
        theKeysAreKnown();
        issuer.goAway();
        now = now.plus(Duration.ofDays(1));

        for (int i = 0; i < 20; i++) {
            assertThat(verdict(next)).isEqualTo("503 ISSUER_AWAY");
            assertThat(verdict(current)).isEqualTo(GOOD);
        }
        issuer.publish(next.toPublicJWK());
        issuer.comeBack();
        await().untilAsserted(() -> assertThat(verdict(next)).isEqualTo(GOOD));
        assertThat(keys.state().fetchedAt()).isEqualTo(now);
        assertThat(keys.state().failure()).isNull();
    }

    @Test
    void strangers_neither_have_the_issuer_asked_for_each_nor_stand_in_the_way_of_others() {
        long begun = System.nanoTime();
        theKeysAreKnown();
        String known = TestIssuer.signed(current);
        for (int i = 0; i < 100; i++) {
            ECKey unheardOf =
                    new ECKey.Builder(next).keyID(UUID.randomUUID().toString()).build();
            assertThat(verdict(unheardOf)).isEqualTo("401 TOKEN_INVALID");
            assertThat(verdict(known)).isEqualTo(GOOD);
        }

        // One more request is allowed every two seconds.
        long refilled = Duration.ofNanos(System.nanoTime() - begun).toSeconds() / 2;
        assertThat((long) issuer.timesAsked()).isLessThan(20 + refilled);
        issuer.publish(current.toPublicJWK(), next.toPublicJWK());
        await().untilAsserted(() -> assertThat(verdict(next)).isEqualTo(GOOD));
    }

    @Test
    void the_issuer_is_not_asked_for_the_key_of_a_token_that_is_another_issuers() {
        String foreign = TestTokens.signed(it -> it.issuer("https://elsewhere.example.org"));

        assertThat(verdict(foreign)).isEqualTo("401 TOKEN_INVALID");
        assertThat(issuer.timesAsked()).isZero();
    }

    @Test
    void a_token_may_be_signed_by_a_published_rsa_key_and_not_by_its_public_part_as_a_secret() throws Exception {
        RSAKey rsa = new RSAKeyGenerator(2048).keyID("rsa").generate();
        issuer.publish(current.toPublicJWK(), rsa.toPublicJWK());
        theKeysAreKnown();

        var header = new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("rsa").build();
        var token = new SignedJWT(header, TestTokens.claims(it -> it.issuer(TestIssuer.NAME)));
        token.sign(new RSASSASigner(rsa));
        String published = rsa.toPublicJWK().toJSONString();
        String forged = TestTokens.signed(JWSAlgorithm.HS256, published, it -> it.issuer(TestIssuer.NAME));

        assertThat(verdict(token.serialize())).isEqualTo(GOOD);
        assertThat(verdict(forged)).isEqualTo("401 TOKEN_INVALID");
    }

    /** A machine that has much to do may not manage the first time. */
    private void theKeysAreKnown() {
        await().untilAsserted(() -> assertThat(verdict(current)).isEqualTo(GOOD));
    }

    private String verdict(ECKey key) {
        return verdict(TestIssuer.signed(key));
    }

    private String verdict(String token) {
        try {
            assertThat(verifier.verify(token).getName()).isEqualTo(TestTokens.USER);
            return GOOD;
        } catch (ProblemException refused) {
            return refused.problem().status() + " " + refused.problem().code();
        }
    }
}
