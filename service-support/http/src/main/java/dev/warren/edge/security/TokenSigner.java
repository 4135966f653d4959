package dev.warren.edge.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;

/**
 * Signs tokens with the secret that services check them by: for systems without an issuer of their own, such as a local one. Issuer
 * and audience are the defaults of {@link SecuritySettings}. Thread-safe.
 */
public final class TokenSigner {

    private final SigningSecret secret;
    private final Clock clock;

    public TokenSigner(SigningSecret secret, Clock clock) {
        this.secret = secret;
        this.clock = clock;
    }

    public String customer(UUID user, Duration validFor) {
        return sign(user.toString(), Roles.CUSTOMER, validFor);
    }

    /** @param name what audits will call the operator */
    public String operator(String name, Duration validFor) {
        return sign(name, Roles.OPERATOR, validFor);
    }

    /** @param name what audits will call them */
    public String support(String name, Duration validFor) {
        return sign(name, Roles.SUPPORT, validFor);
    }

    /** @param name by which its connections are counted */
    public String listener(String name, Duration validFor) {
        return sign(name, Roles.LISTENER, validFor);
    }

    /** @param name by which its connections to the feed are counted */
    public String reader(String name, Duration validFor) {
        return sign(name, Roles.READER, validFor);
    }

    /** @param name identifies the warehouse in the log of staff actions */
    public String warehouse(String name, Duration validFor) {
        return sign(name, Roles.WAREHOUSE, validFor);
    }

    /** For a service that registers by HTTP under that name. */
    public String registrant(String service, Duration validFor) {
        return sign(service, Roles.REGISTRANT, validFor);
    }

    private String sign(String subject, String role, Duration validFor) {
        Instant now = clock.instant();
        var claims = new JWTClaimsSet.Builder()
                .issuer(SecuritySettings.DEFAULT_NAME)
                .audience(SecuritySettings.DEFAULT_NAME)
                .subject(subject)
                .claim("roles", List.of(role))
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plus(validFor)))
                .build();
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
        try {
            token.sign(new MACSigner(secret.bytes()));
        } catch (JOSEException e) {
            throw new IllegalStateException("The token could not be signed with HS256", e);
        }
        return token.serialize();
    }
}
