package dev.warren.console.internal;

import org.jspecify.annotations.Nullable;

/**
 * Decides who may read and who may change.
 *
 * @param shop null unless the service belongs to a secured shop
 * @param token null unless the service runs in an unsecured shop on a developer's machine
 */
record Access(
        String readRole,
        String changeRole,
        boolean readOnly,
        @Nullable SecuredShop shop,
        @Nullable DevelopmentToken token) {

    /** Another site's page cannot send a custom header without the server's consent. */
    static final String CHANGE_HEADER = "X-Warren-Console";

    /** @param name appears in the audit logs */
    record Operator(String name, boolean mayChange) {}

    Operator admit(ConsoleRequest request) {
        var user = request.user();
        if (user == null) {
            return admitWithoutUser(request);
        }
        boolean mayChange = user.hasRole().test(changeRole);
        if (!mayChange && !user.hasRole().test(readRole)) {
            throw new Problem(
                    403, "ROLE_MISSING", "The console requires the role %s or %s".formatted(readRole, changeRole));
        }
        return new Operator(user.name(), mayChange && !readOnly);
    }

    /** The request's address proves nothing, because a proxy on the same machine makes any request look local. */
    private Operator admitWithoutUser(ConsoleRequest request) {
        String remedy;
        if (shop != null) {
            if (shop.hasSigned(request)) {
                return new Operator("shop", false);
            }
            remedy = "MICRONAUT_SECURITY_ENABLED also closes its own port. In a secured shop, you can use the commands"
                    + " dead-letters and gaps instead";
        } else if (token != null) {
            if (token.isSentWith(request)) {
                return new Operator("developer", !readOnly);
            }
            remedy = "Follow the link to the console under Services on the live page, or open the console's page with"
                    + " ?token= and the content of .warren/secrets/console.token";
        } else {
            remedy = "For development, set warren.console.enabled=local and open http://localhost:8000/, or in plain"
                    + " Java call listen(8000)";
        }
        throw new Problem(
                403,
                "LOGIN_REQUIRED",
                "The console needs a signed-in user. Protect its path with the application's authentication. "
                        + remedy);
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
