package dev.warren.console.internal;

import java.util.HashMap;
import java.util.Map;

/** An HTTP response, for an adapter to send. */
public record ConsoleResponse(int status, Map<String, String> headers, byte[] body) {

    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    static ConsoleResponse of(int status, String contentType, byte[] body) {
        var headers = new HashMap<>(SECURITY_HEADERS);
        headers.put("Content-Type", contentType);
        return new ConsoleResponse(status, headers, body);
    }

    static ConsoleResponse redirect(String location) {
        return new ConsoleResponse(302, Map.of("Location", location), new byte[0]);
    }
}
