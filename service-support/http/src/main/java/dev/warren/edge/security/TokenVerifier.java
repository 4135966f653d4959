package dev.warren.edge.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.ImmutableSecret;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.BadJWSException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.jwt.proc.ExpiredJWTException;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpStatus;
import io.micronaut.security.authentication.Authentication;
import java.security.Key;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a token's signature, algorithm, issuer, audience, validity period and role. Blocks only with a JWKS URL,
 * while unknown keys are fetched. Thread-safe.
 */
final class TokenVerifier {

    /** The attribute that holds the {@link Instant} at which the token expires, including the leeway. */
    static final String UNTIL = "warren.until";

    /** The error code for a token that may be valid, but cannot be verified now. */
    static final String ISSUER_AWAY = "ISSUER_AWAY";

    private static final Duration LEEWAY = Duration.ofSeconds(30);
    private static final Set<JWSAlgorithm> BY_PUBLIC_KEY =
            Set.of(JWSAlgorithm.RS256, JWSAlgorithm.PS256, JWSAlgorithm.ES256);

    /** The two forms of RFC 9068, and the types that issuers used before it. */
    private static final DefaultJOSEObjectTypeVerifier<SecurityContext> TYPES = new DefaultJOSEObjectTypeVerifier<>(
            new JOSEObjectType("at+jwt"), new JOSEObjectType("application/at+jwt"), JOSEObjectType.JWT, null);

    private final ClaimSettings names;

    private final @Nullable IssuerKeys issuer;

    private final DefaultJWTProcessor<SecurityContext> processor = new ClaimsFirst();

    private final MisdirectedTokens misdirected;

    /**
     * @param issuer null if tokens are signed with a secret
     * @param clock by which tokens expire
     */
    TokenVerifier(SecuritySettings settings, ClaimSettings names, @Nullable IssuerKeys issuer, InstantSource clock) {
        this.names = names;
        this.issuer = issuer;
        processor.setJWSTypeVerifier(TYPES);
        processor.setJWSKeySelector(
                issuer == null
                        ? new JWSVerificationKeySelector<>(
                                JWSAlgorithm.HS256,
                                new ImmutableSecret<>(
                                        settings.signingSecret().orElseThrow().bytes()))
                        : new JWSVerificationKeySelector<>(BY_PUBLIC_KEY, issuer));
        misdirected = new MisdirectedTokens(
                settings,
                issuer == null
                        ? processor.getJWSKeySelector()
                        : new JWSVerificationKeySelector<>(
                                BY_PUBLIC_KEY,
                                (wanted, context) ->
                                        wanted.select(issuer.state().keys())));
        var claims =
                new DefaultJWTClaimsVerifier<>(
                        new JWTClaimsSet.Builder().issuer(settings.issuer()).build(), Set.of("sub", "exp", "iat")) {
                    @Override
                    public void verify(JWTClaimsSet token, SecurityContext context) throws BadJWTException {
                        if (!settings.isAudienceOf(token)) {
                            throw new BadJWTException("The token is for another audience");
                        }
                        super.verify(token, context);
                    }

                    @Override
                    protected Date currentTime() {
                        return Date.from(clock.instant());
                    }
                };
        claims.setMaxClockSkew((int) LEEWAY.toSeconds());
        processor.setJWTClaimsSetVerifier(claims);
    }

    /** @throws ProblemException 401 {@code TOKEN_EXPIRED} or {@code TOKEN_INVALID}, 503 {@code ISSUER_AWAY} */
    Authentication verify(String token) {
        try {
            return authentication(process(token));
        } catch (ExpiredJWTException e) {
            throw refused("TOKEN_EXPIRED", "The token has expired. Obtain a new token");
        } catch (KeySourceException e) {
            throw new ProblemException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    ISSUER_AWAY,
                    "The token's signing key is unknown, and the issuer is currently"
                            + " unreachable. Try again in a few seconds");
        } catch (ParseException | BadJOSEException | JOSEException e) {
            if (e instanceof BadJWTException) {
                misdirected.report(token);
            }
            // Naming the failed check would only help a forger.
            throw refused("TOKEN_INVALID", "The token is not valid. Obtain a token from this system's issuer");
        }
    }

    private JWTClaimsSet process(String token) throws ParseException, BadJOSEException, JOSEException {
        try {
            return processor.process(token, null);
        } catch (BadJWSException badSignature) {
            if (issuer == null) {
                throw badSignature;
            }
            // An issuer may replace a key under the same id, or give it none.
            issuer.refresh(issuer.state());
            return processor.process(token, null);
        }
    }

    private Authentication authentication(JWTClaimsSet claims) {
        List<String> roles = names.rolesIn(claims);
        boolean isStaff = roles.stream().anyMatch(role -> !role.equals(Roles.CUSTOMER));
        if (!isStaff
                && !(roles.contains(Roles.CUSTOMER) && names.userIn(claims) instanceof String id && Ids.isId(id))) {
            throw refused(
                    "TOKEN_INVALID",
                    ("The token must have the role %s or %s in the claim %s. A customer's"
                                    + " token must also have the user ID in the claim %s")
                            .formatted(names.customer(), names.operator(), names.roles(), names.user()));
        }
        String name = isStaff ? claims.getSubject() : (String) names.userIn(claims);
        Instant until = claims.getExpirationTime().toInstant().plus(LEEWAY);
        return Authentication.build(name, roles, Map.of(UNTIL, until));
    }

    private static ProblemException refused(String code, String detail) {
        return new ProblemException(HttpStatus.UNAUTHORIZED, code, detail);
    }

    /** Also checks the claims before the signature, so that an expired or foreign token causes no fetch of keys. */
    private static final class ClaimsFirst extends DefaultJWTProcessor<SecurityContext> {

        @Override
        protected List<? extends Key> selectKeys(JWSHeader header, JWTClaimsSet claims, SecurityContext context)
                throws KeySourceException, BadJOSEException {
            verifyJWTClaimsSet(claims, context);
            return super.selectKeys(header, claims, context);
        }
    }
}
