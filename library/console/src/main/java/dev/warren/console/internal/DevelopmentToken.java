package dev.warren.console.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The login that an unsecured local shop gives to its page and its commands, for its added services. */
final class DevelopmentToken {

    private static final String COOKIE = "warren-console=";

    private final String value;

    private DevelopmentToken(String value) {
        this.value = value;
    }

    static @Nullable DevelopmentToken of(Map<String, String> environment) {
        String value = environment.getOrDefault("WARREN_DEV_CONSOLE_TOKEN", "");
        return value.isBlank() ? null : new DevelopmentToken(value);
    }

    boolean isSentWith(ConsoleRequest request) {
        String cookies = request.header("Cookie");
        return cookies != null && Stream.of(cookies.split(";")).anyMatch(it -> isEqual(COOKIE + value, it.strip()));
    }

    /** Returns null unless the request is a link to the page with the token, which the browser keeps as a cookie. */
    @Nullable
    ConsoleResponse signIn(ConsoleRequest request) {
        if (!request.path().equals("/") || !isEqual("token=" + value, request.query())) {
            return null;
        }
        var headers = Map.of("Location", "./", "Set-Cookie", COOKIE + value + "; HttpOnly; SameSite=Lax");
        return new ConsoleResponse(302, headers, new byte[0]);
    }

    private static boolean isEqual(String secret, @Nullable String given) {
        return given != null && MessageDigest.isEqual(secret.getBytes(UTF_8), given.getBytes(UTF_8));
    }
}
