package dev.warren.console.internal;

import com.sun.net.httpserver.HttpExchange;
import java.util.List;
import java.util.regex.Pattern;

/** The user of the console's own server, which listens on loopback and has no login. */
final class LocalUser {

    /** Names that no DNS server controls, so a page cannot rebind one of them to this machine. */
    private static final Pattern LOOPBACK_HOST =
            Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]{1,5})?", Pattern.CASE_INSENSITIVE);

    private static final List<String> PROXY_HEADERS = List.of(
            "Forwarded",
            "Via",
            "X-Forwarded-For",
            "X-Forwarded-Host",
            "X-Forwarded-Port",
            "X-Forwarded-Prefix",
            "X-Forwarded-Proto",
            "X-Forwarded-Server",
            "X-Real-IP",
            "X-Client-IP",
            "True-Client-IP",
            "CF-Connecting-IP",
            "X-Envoy-External-Address");

    private LocalUser() {}

    /** HTTP/1.0 counts as a proxy, because some proxies use it by default and add no header. */
    static ConsoleRequest.User of(HttpExchange exchange) {
        var headers = exchange.getRequestHeaders();
        if (!LOOPBACK_HOST.matcher(String.valueOf(headers.getFirst("Host"))).matches()
                || PROXY_HEADERS.stream().anyMatch(headers::containsKey)
                || exchange.getProtocol().equals("HTTP/1.0")) {
            throw new Problem(
                    403,
                    "NOT_LOCAL",
                    "The console's own port has no login, so it answers only direct requests to localhost. Behind a"
                            + " proxy, serve the console from the application's server, with its authentication");
        }
        return new ConsoleRequest.User("localhost", role -> true);
    }
}
