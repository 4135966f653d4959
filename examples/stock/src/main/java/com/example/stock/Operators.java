package com.example.stock;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.ImmutableSecret;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.env.Environment;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.exceptions.HttpStatusException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Verifies tokens with Nimbus and the shop's settings, as the shop does. */
@Context
class Operators {

    private final Environment settings;
    private final DefaultJWTProcessor<SecurityContext> tokens = new DefaultJWTProcessor<>();

    Operators(Environment settings) throws IOException {
        this.settings = settings;
        String file = setting("secret-file", "");
        String secret = file.isEmpty() ? setting("secret", "") : Files.readString(Path.of(file)).strip();
        String keysUrl = setting("jwks-url", "");
        if (!secret.isBlank()) {
            var key = new ImmutableSecret<>(secret.getBytes(UTF_8));
            tokens.setJWSKeySelector(new JWSVerificationKeySelector<>(JWSAlgorithm.HS256, key));
        } else if (!keysUrl.isBlank()) {
            var http = new DefaultResourceRetriever(2_000, 5_000, JWKSourceBuilder.DEFAULT_HTTP_SIZE_LIMIT);
            var keys = JWKSourceBuilder.create(URI.create(keysUrl).toURL(), http).outageTolerantForever().build();
            var algorithms = Set.of(JWSAlgorithm.RS256, JWSAlgorithm.PS256, JWSAlgorithm.ES256);
            tokens.setJWSKeySelector(new JWSVerificationKeySelector<>(algorithms, keys));
        }
        var issuer = new JWTClaimsSet.Builder().issuer(setting("issuer", "warren")).build();
        var claims = new DefaultJWTClaimsVerifier<>(issuer, Set.of("sub", "iat", "exp"));
        claims.setMaxClockSkew(30);
        tokens.setJWTClaimsSetVerifier((token, context) -> {
            claims.verify(token, context);
            requireAudience(token);
        });
        tokens.setJWSTypeVerifier(new DefaultJOSEObjectTypeVerifier<>(
                new JOSEObjectType("at+jwt"), new JOSEObjectType("application/at+jwt"), JOSEObjectType.JWT, null));
    }

    /** The setting can list several audiences. An access token of Amazon Cognito names its client instead. */
    private void requireAudience(JWTClaimsSet token) throws BadJWTException {
        List<?> recipients = token.getAudience().isEmpty() && "access".equals(token.getClaim("token_use"))
                ? Stream.ofNullable(token.getClaim("client_id")).toList()
                : token.getAudience();
        if (Stream.of(setting("audience", "warren").split(","))
                .map(String::strip)
                .noneMatch(it -> !it.isEmpty() && recipients.contains(it))) {
            throw new BadJWTException("The token is for another audience");
        }
    }

    /** Returns whether the shop is secured. */
    boolean checksTokens() {
        return !settings.getProperty("micronaut.security.enabled", String.class, "false").equalsIgnoreCase("false");
    }

    /** Returns only if security is off, or if the request has an operator's token. */
    void require(HttpRequest<?> request) {
        if (!checksTokens()) {
            return;
        }
        if (tokens.getJWSKeySelector() == null) {
            throw new HttpStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "This service cannot verify tokens. Set EDGE_SECURITY_SECRET_FILE or EDGE_SECURITY_JWKS_URL."
                            + " For a shop on one server, set stock.SHOP_SHARE_SIGNING_SECRET=true instead");
        }
        Object roles = claim(verify(request).getClaims(), setting("claims.roles", "roles"));
        if (!(roles instanceof List<?> list && list.contains(setting("claims.operator", "operator")))) {
            throw new HttpStatusException(HttpStatus.FORBIDDEN, "The token lacks the role. Send an operator's token");
        }
    }

    /** Follows a path such as realm_access.roles. A claim's own name can contain dots too. */
    private static Object claim(Map<?, ?> claims, String path) {
        for (var claim : claims.entrySet()) {
            String prefix = claim.getKey() + ".";
            if (path.startsWith(prefix) && claim.getValue() instanceof Map<?, ?> nested) {
                return claim(nested, path.substring(prefix.length()));
            }
        }
        return claims.get(path) instanceof String scopes && Set.of("scope", "scp").contains(path)
                ? List.of(scopes.split(" "))
                : claims.get(path);
    }

    private JWTClaimsSet verify(HttpRequest<?> request) {
        String header = request.getHeaders().getAuthorization().orElse("");
        try {
            return tokens.process(header.replaceFirst("(?i)^Bearer +", ""), null);
        } catch (KeySourceException unavailable) {
            throw new HttpStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE, "The issuer's keys cannot be fetched. Try again later");
        } catch (ParseException | BadJOSEException | JOSEException invalid) {
            throw new HttpStatusException(
                    HttpStatus.UNAUTHORIZED, "The token is missing, expired or invalid. Send an operator's token");
        }
    }

    private String setting(String name, String otherwise) {
        return settings.getProperty("edge.security." + name, String.class, otherwise);
    }
}
