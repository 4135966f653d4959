package dev.warren.edge.security;

import com.fasterxml.jackson.databind.node.TextNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.warren.edge.problem.SafeValues;
import io.github.bucket4j.Bucket;
import java.text.ParseException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a validly signed token that has another issuer or audience, at most once a minute. The caller's 401 names no
 * cause, so the log is the only place where an operator can see the wrong setting. Never blocks. Thread-safe.
 */
final class MisdirectedTokens {

    private static final Logger log = LoggerFactory.getLogger(MisdirectedTokens.class);

    private final SecuritySettings settings;
    private final DefaultJWTProcessor<SecurityContext> signatures = new DefaultJWTProcessor<>();
    private final Bucket lines = Bucket.builder()
            .addLimit(limit -> limit.capacity(1).refillGreedy(1, Duration.ofMinutes(1)))
            .withNanosecondPrecision()
            .build();

    /** @param knownKeys must not fetch keys, or any caller could make this service call the issuer */
    MisdirectedTokens(SecuritySettings settings, JWSKeySelector<SecurityContext> knownKeys) {
        this.settings = settings;
        signatures.setJWSKeySelector(knownKeys);
        signatures.setJWSTypeVerifier((type, context) -> {});
        signatures.setJWTClaimsSetVerifier(null);
    }

    /** @param token one that was refused for its claims */
    void report(String token) {
        JWTClaimsSet claims = lines.getAvailableTokens() > 0 ? signedClaims(token) : null;
        if (claims == null
                || (settings.issuer().equals(claims.getIssuer()) && settings.isAudienceOf(claims))
                || !lines.tryConsume(1)) {
            return;
        }
        log.warn(
                "TOKEN_MISDIRECTED: A validly signed token was refused. It has the issuer {} and the audience {}, but"
                        + " edge.security.issuer is {} and edge.security.audience is {}. Correct these settings or the"
                        + " issuer's. This is logged at most once a minute.",
                quoted(claims.getIssuer()),
                audienceOf(claims),
                quoted(settings.issuer()),
                quoted(settings.audience()));
    }

    private static String audienceOf(JWTClaimsSet claims) {
        if (!claims.getAudience().isEmpty()) {
            return quoted(String.join(", ", claims.getAudience()));
        }
        return quoted(null)
                + (claims.getClaim("client_id") instanceof String id ? " with the client_id " + quoted(id) : "");
    }

    private @Nullable JWTClaimsSet signedClaims(String token) {
        try {
            return signatures.process(token, null);
        } catch (ParseException | BadJOSEException | JOSEException notValidlySigned) {
            return null;
        }
    }

    private static String quoted(@Nullable String value) {
        // JSON escapes the control characters of ASCII, but not those of Unicode.
        return value == null
                ? "(none)"
                : new TextNode(SafeValues.cut(value)).toString().replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    }
}
