package dev.warren.console;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may read and who may change.
 *
 * @param shop null unless the service belongs to a secured shop
 */
record Access(
        String readRole,
        String changeRole,
        boolean readOnly,
        @Nullable SecuredShop shop) {

    /** Another site's page cannot send a custom header without the server's consent. */
    static final String CHANGE_HEADER = "X-Warren-Console";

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

    /** @param name appears in the audit logs */
    record Operator(String name, boolean mayChange) {}

    Operator admit(ConsoleRequest request) {
        var user = request.user();
        if (user == null) {
            if (!isLocal(request)) {
                throw new Problem(
                        403,
                        "NOT_LOCAL",
                        "Without a signed-in user, the console answers only requests to localhost that come directly"
                                + " from this machine. Protect its path with the application's authentication");
            }
            if (shop != null && !shop.hasSigned(request)) {
                throw new Problem(
                        403,
                        "LOGIN_REQUIRED",
                        "With MICRONAUT_SECURITY_ENABLED, the console needs a signed-in user. Protect its path with the"
                                + " application's authentication, or use the commands dead-letters and gaps");
            }
            return new Operator("localhost", !readOnly && shop == null);
        }
        boolean mayChange = user.hasRole().test(changeRole);
        if (!mayChange && !user.hasRole().test(readRole)) {
            throw new Problem(
                    403, "ROLE_MISSING", "The console requires the role %s or %s".formatted(readRole, changeRole));
        }
        return new Operator(user.name(), mayChange && !readOnly);
    }

    /** Reads are checked too, because an application's CORS rules could let another site see the response. */
    void checkCall(ConsoleRequest request, Operator operator) {
        if (isCrossSite(request)) {
            throw new Problem(
                    403,
                    "CROSS_SITE",
                    "The console refuses requests from other sites. Behind a proxy, use HTTPS or pass the Host header on");
        }
        if (request.method().equals("GET")) {
            return;
        }
        if (request.header(CHANGE_HEADER) == null) {
            throw new Problem(403, "CROSS_SITE", "A change requires the header " + CHANGE_HEADER + ": 1");
        }
        if (!operator.mayChange()) {
            throw new Problem(
                    403,
                    "READ_ONLY",
                    readOnly ? "This console is read-only" : "A change requires the role " + changeRole);
        }
    }

    private static boolean isLocal(ConsoleRequest request) {
        String host = request.header("Host");
        return request.isLocalConnection()
                && host != null
                && LOOPBACK_HOST.matcher(host).matches()
                && PROXY_HEADERS.stream().allMatch(name -> request.header(name) == null);
    }

    /** Browsers send Sec-Fetch-Site only over HTTPS and to localhost. Other clients send neither header. */
    private static boolean isCrossSite(ConsoleRequest request) {
        String site = request.header("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        String origin = request.header("Origin");
        return origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(request.header("Host"));
    }
}
