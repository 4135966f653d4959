package dev.warren.console.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Verifies the signatures of a secured shop. A signature opens one answer, whereas a token would open the whole shop. */
public final class ShopSecret {

    private static final String HMAC = "HmacSHA256";

    private final SecretKeySpec key;

    public ShopSecret(String file) {
        try {
            key = new SecretKeySpec(Files.readString(Path.of(file)).strip().getBytes(UTF_8), HMAC);
        } catch (IOException e) {
            throw new UncheckedIOException("EDGE_SECURITY_SECRET_FILE must be a readable file but was " + file, e);
        }
    }

    boolean hasSigned(String text, @Nullable String signature) {
        return signature != null && MessageDigest.isEqual(sign(text).getBytes(UTF_8), signature.getBytes(UTF_8));
    }

    public String sign(String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(HMAC + " is not available in this JVM", e);
        }
    }
}
