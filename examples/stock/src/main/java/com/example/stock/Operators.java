package com.example.stock;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.ImmutableSecret;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.env.Environment;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.exceptions.HttpStatusException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Set;

/** Verifies tokens with Nimbus and the shop's settings, as the shop does. It supports only the shared secret. */
@Context
class Operators {

    private final Environment settings;
    private final DefaultJWTProcessor<SecurityContext> tokens = new DefaultJWTProcessor<>();

    Operators(Environment settings) throws IOException {
        this.settings = settings;
        String file = setting("secret-file", "");
        String secret = file.isEmpty() ? setting("secret", "") : Files.readString(Path.of(file)).strip();
        if (!secret.isBlank()) {
            var key = new ImmutableSecret<>(secret.getBytes(UTF_8));
            tokens.setJWSKeySelector(new JWSVerificationKeySelector<>(JWSAlgorithm.HS256, key));
        }
        var issuer = new JWTClaimsSet.Builder().issuer(setting("issuer", "warren")).build();
        var claims = new DefaultJWTClaimsVerifier<>(setting("audience", "warren"), issuer, Set.of("sub", "iat", "exp"));
        claims.setMaxClockSkew(30);
        tokens.setJWTClaimsSetVerifier(claims);
        tokens.setJWSTypeVerifier(
                new DefaultJOSEObjectTypeVerifier<>(new JOSEObjectType("at+jwt"), JOSEObjectType.JWT, null));
    }

    /** Returns only if security is off, or if the request has an operator's token. */
    void require(HttpRequest<?> request) {
        if (settings.getProperty("micronaut.security.enabled", String.class, "false").equalsIgnoreCase("false")) {
            return;
        }
        if (tokens.getJWSKeySelector() == null) {
            throw new HttpStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE, "This service cannot verify tokens. Set EDGE_SECURITY_SECRET_FILE");
        }
        Object roles = verify(request).getClaim(setting("claims.roles", "roles"));
        if (!(roles instanceof List<?> list && list.contains(setting("claims.operator", "operator")))) {
            throw new HttpStatusException(HttpStatus.FORBIDDEN, "The token lacks the role. Send an operator's token");
        }
    }

    private JWTClaimsSet verify(HttpRequest<?> request) {
        String header = request.getHeaders().getAuthorization().orElse("");
        try {
            return tokens.process(header.replaceFirst("(?i)^Bearer +", ""), null);
        } catch (ParseException | BadJOSEException | JOSEException invalid) {
            throw new HttpStatusException(
                    HttpStatus.UNAUTHORIZED, "The token is missing, expired or invalid. Send an operator's token");
        }
    }

    private String setting(String name, String otherwise) {
        return settings.getProperty("edge.security." + name, String.class, otherwise);
    }
}
