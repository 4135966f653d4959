package dev.warren.console.internal;

import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The secured shop that this service was added to. It signs the reads for its page, because it has no login here.
 *
 * @param secret null if the shop does not share it, so that no request is signed
 */
record SecuredShop(@Nullable ShopSecret secret) {

    static final String SIGNATURE_HEADER = "X-Warren-Signature";

    private static final Pattern SPANS = Pattern.compile("spans\\?trace=(\\w+)&signature=(\\w+)");

    /** Returns null unless the variables are those that a secured shop gives to its added services. */
    static @Nullable SecuredShop of(Map<String, String> environment) {
        String enabled = environment.getOrDefault("MICRONAUT_SECURITY_ENABLED", "");
        if (enabled.isEmpty() || enabled.equalsIgnoreCase("false")) {
            return null;
        }
        String file = environment.getOrDefault("EDGE_SECURITY_SECRET_FILE", "");
        return new SecuredShop(file.isEmpty() ? null : new ShopSecret(file));
    }

    /** Returns whether the request is a read that the shop has signed, as it does for its page. */
    boolean hasSigned(ConsoleRequest request) {
        if (secret == null || !request.method().equals("GET") || !request.path().startsWith(Console.API_PATH)) {
            return false;
        }
        String call = request.path().substring(Console.API_PATH.length())
                + (request.query() == null ? "" : "?" + request.query());
        var spans = SPANS.matcher(call);
        return spans.matches()
                ? secret.hasSigned("spans:" + spans.group(1), spans.group(2))
                : secret.hasSigned("console:" + call, request.header(SIGNATURE_HEADER));
    }
}
