package dev.warren.edge.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.SignedJWT;
import dev.warren.edge.testing.Owner;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** An issuer on this machine that has good days and bad ones. */
final class TestIssuer implements AutoCloseable {

    static final String NAME = "https://issuer.example.org";

    private final Owner owner = new Owner("issuer");
    private volatile CountDownLatch silence = new CountDownLatch(0);

    TestIssuer(JWK... keys) {
        publish(keys);
    }

    static ECKey newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    /** A customer's token, as this issuer signs it. */
    static String signed(ECKey key) {
        try {
            var header = new JWSHeader.Builder(JWSAlgorithm.ES256)
                    .keyID(key.getKeyID())
                    .build();
            var token = new SignedJWT(header, TestTokens.claims(it -> it.issuer(NAME)));
            token.sign(new ECDSASigner(key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    URL url() {
        try {
            return URI.create("http://127.0.0.1:" + owner.instance().port() + "/keys")
                    .toURL();
        } catch (MalformedURLException e) {
            throw new AssertionError(e);
        }
    }

    int timesAsked() {
        return owner.asked().size();
    }

    void publish(JWK... keys) {
        answer(200, new JWKSet(List.of(keys)).toString());
    }

    void answer(int status, String body) {
        owner.does((exchange, asked) -> {
            silence.await();
            Owner.say(exchange, status, body.getBytes(StandardCharsets.UTF_8));
        });
    }

    /** Takes requests, and answers none until {@link #answerAgain}. */
    void keepSilent() {
        silence = new CountDownLatch(1);
    }

    void answerAgain() {
        silence.countDown();
    }

    void goAway() {
        owner.close();
    }

    void comeBack() {
        owner.comeBack();
    }

    @Override
    public void close() {
        answerAgain();
        owner.close();
    }
}
