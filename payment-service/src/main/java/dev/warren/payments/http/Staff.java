package dev.warren.payments.http;

import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import io.micronaut.http.HttpRequest;
import io.micronaut.security.authentication.Authentication;
import org.jspecify.annotations.Nullable;

/** Decides whose name is stored with a refund, and who may read it. */
final class Staff {

    private Staff() {}

    /** Returns null in an unsecured shop, whose callers have no names. */
    static @Nullable String name(Caller caller) {
        return caller.equals(Caller.ANYBODY) ? null : caller.name();
    }

    /** Returns whether the caller is support or an operator, as every caller of an unsecured shop is. */
    static boolean isCalling(HttpRequest<?> http) {
        return http.getUserPrincipal(Authentication.class)
                .map(token -> token.getRoles().contains(Roles.SUPPORT)
                        || token.getRoles().contains(Roles.OPERATOR))
                .orElse(true);
    }
}
