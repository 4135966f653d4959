package com.example.stock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestTokens;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithBrokerAndDatabase
class OperatorsTest {

    private static final String SECURED = "micronaut.security.enabled";

    @Test
    void only_an_operator_changes_units(TestDatabase database, TestVhost broker, @TempDir Path folder)
            throws Exception {
        String secret = Files.writeString(folder.resolve("secret"), TestTokens.SECRET + "\n").toString();
        String id = UUID.randomUUID().toString();
        String wrongSignature = TestTokens.operator().replaceFirst("[^.]+$", TestTokens.support().split("\\.")[2]);
        String expired = TestTokens.customerFor(-5, id);
        Map<String, Object> settings = Map.of(SECURED, true, "edge.security.secret-file", secret);

        try (var service = Instance.start(database, broker, settings)) {
            assertEquals(401, service.set("pot", 1).status());
            assertEquals(401, set(service, wrongSignature));
            assertEquals(401, set(service, expired));
            assertEquals(403, set(service, TestTokens.customer(id)));
            assertEquals(403, set(service, TestTokens.support()));
            assertEquals(401, service.deliver("pot", "note-1", 1));
            assertEquals(401, service.correct(id, "RELEASED"));
            assertEquals(401, service.http().get("/reservations?state=HELD").status());
            assertEquals(404, service.http().get("/articles/pot").status());

            assertEquals(400, service.http().get("/articles/pot%00").status());
            assertEquals(200, set(service, TestTokens.operator()));
            assertEquals("1 of 1 available", service.units("pot"));
            var registry = service.warren().registry();
            assertTrue(Await.until(Await.LIMIT, () -> !registry.instances().isEmpty()));
            assertTrue(registry.instances().getFirst().profile().checksTokens());
        }
    }

    @Test
    void without_a_secret_a_secured_service_refuses_every_token(TestDatabase database, TestVhost broker) {
        try (var service = Instance.start(database, broker, Map.of(SECURED, true))) {
            assertEquals(503, set(service, TestTokens.operator()));
        }
    }

    @Test
    void an_identity_providers_operator_changes_units(TestDatabase database, TestVhost broker, @TempDir Path folder)
            throws Exception {
        ECKey key = new ECKeyGenerator(Curve.P_256).generate();
        Path keys = Files.writeString(folder.resolve("keys.json"), new JWKSet(key.toPublicJWK()).toString());
        Map<String, Object> settings = Map.of(
                SECURED, true,
                "edge.security.jwks-url", keys.toUri().toString(),
                "edge.security.audience", "back-office, warren",
                "edge.security.claims.roles", "realm_access.roles");

        try (var service = Instance.start(database, broker, settings)) {
            assertEquals(401, set(service, TestTokens.operator()));
            assertEquals(403, set(service, signed(key, "customer", it -> it)));
            assertEquals(200, set(service, signed(key, "operator", it -> it)));
            assertEquals(401, set(service, signed(key, "operator", it -> it.audience("another-app"))));
            assertEquals(200, set(service, signed(key, "operator", it -> ofCognito(it, "back-office"))));
            assertEquals(401, set(service, signed(key, "operator", it -> ofCognito(it, "another-app"))));
        }
    }

    private static JWTClaimsSet.Builder ofCognito(JWTClaimsSet.Builder claims, String client) {
        return claims.audience(List.of()).claim("token_use", "access").claim("client_id", client);
    }

    private static String signed(ECKey key, String role, UnaryOperator<JWTClaimsSet.Builder> change) throws Exception {
        var claims = new JWTClaimsSet.Builder(SignedJWT.parse(TestTokens.operator()).getJWTClaimsSet())
                .claim("realm_access", Map.of("roles", List.of(role)));
        var header = new JWSHeader.Builder(JWSAlgorithm.ES256).type(new JOSEObjectType("application/at+jwt"));
        var token = new SignedJWT(header.build(), change.apply(claims).build());
        token.sign(new ECDSASigner(key));
        return token.serialize();
    }

    private static int set(Instance service, String token) {
        return service.set("pot", 1, "Authorization", "Bearer " + token).status();
    }
}
