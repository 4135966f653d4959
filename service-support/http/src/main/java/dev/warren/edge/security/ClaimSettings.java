package dev.warren.edge.security;

import com.nimbusds.jwt.JWTClaimsSet;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The token claims and role names that identify a caller, under {@code edge.security.claims}. Specify a nested claim by
 * its path, such as {@code realm_access.roles}.
 *
 * @param roles The claim that lists the caller's roles. The claims {@code scope} and {@code scp} can be a
 *     space-separated string.
 * @param user The claim that holds a customer's user ID. The customer must not be able to change it.
 * @param customer The name of the customer role.
 * @param operator The name of the operator role.
 * @param support The name of the role that can read and cancel the orders of any customer.
 * @param listener The name of the role that allows a caller with no other role to read {@code GET /events}.
 * @param registrant The name of the role that allows a caller with no other role to register instances over HTTP.
 * @param reader The name of the role that allows a caller with no other role to read orders, payments and events.
 * @param warehouse The name of the role that allows a caller with no other role to list and ship confirmed orders.
 */
@ConfigurationProperties("edge.security.claims")
record ClaimSettings(
        @Bindable(defaultValue = "roles") String roles,
        @Bindable(defaultValue = "sub") String user,
        @Bindable(defaultValue = Roles.CUSTOMER) String customer,
        @Bindable(defaultValue = Roles.OPERATOR) String operator,
        @Bindable(defaultValue = Roles.SUPPORT) String support,
        @Bindable(defaultValue = Roles.LISTENER) String listener,
        @Bindable(defaultValue = Roles.REGISTRANT) String registrant,
        @Bindable(defaultValue = Roles.READER) String reader,
        @Bindable(defaultValue = Roles.WAREHOUSE) String warehouse) {

    /** Strings by their definition (RFC 8693, 4.2). Elsewhere a name may have a space in it, and must not become two. */
    private static final Set<String> SEPARATED_BY_SPACES = Set.of("scope", "scp");

    /** OpenID Connect's profile claims, and the metadata that Auth0, Supabase and Clerk let a user edit. */
    private static final Pattern EDITABLE_BY_USER = Pattern.compile(
            "name|(given|middle|family)_name|nickname|profile|picture|website|(.*[./])?(user|unsafe)_metadata(\\..*)?");

    ClaimSettings {
        requireReadOnly("roles", roles);
        requireReadOnly("user", user);
        requireName("customer", customer);
        requireName("operator", operator);
        requireOwn("support", support, customer, operator);
        requireOwn("listener", listener, customer, operator, support);
        requireOwn("registrant", registrant, customer, operator, support, listener);
        // An existing deployment may use these names for other roles, which then take precedence.
        requireName("reader", reader);
        requireName("warehouse", warehouse);
        if (customer.equals(operator)) {
            throw new ConfigurationException(("SECURITY_CLAIMS: edge.security.claims.customer and .operator"
                            + " must be different roles but both were \"%s\"")
                    .formatted(customer));
        }
    }

    private static void requireReadOnly(String setting, String claim) {
        requireName(setting, claim);
        if (EDITABLE_BY_USER.matcher(claim).matches()) {
            throw new ConfigurationException(
                    ("SECURITY_CLAIMS: edge.security.claims.%s was \"%s\", which users can edit"
                                    + " to act as another user. Use a claim that only the issuer's administrators can set")
                            .formatted(setting, claim));
        }
    }

    private static void requireOwn(String setting, String role, String... others) {
        requireName(setting, role);
        if (List.of(others).contains(role)) {
            throw new ConfigurationException(
                    "SECURITY_CLAIMS: edge.security.claims.%s must differ from the other role names but was \"%s\""
                            .formatted(setting, role));
        }
    }

    private static void requireName(String setting, String name) {
        if (name.isBlank()) {
            throw new ConfigurationException("SECURITY_CLAIMS: edge.security.claims.%s must not be blank but was \"%s\""
                    .formatted(setting, name));
        }
    }

    /** @return of {@link Roles} those that the token names; what else the issuer says of the caller is not for us */
    List<String> rolesIn(JWTClaimsSet token) {
        List<?> named = switch (at(token.getClaims(), roles)) {
            case List<?> list -> list;
            case String several when SEPARATED_BY_SPACES.contains(roles) -> List.of(several.split(" "));
            case null, default -> List.of();
        };
        if (named.contains(support) && !named.contains(operator)) {
            // No customer besides: it would do for everybody what customers may do for themselves.
            return List.of(Roles.SUPPORT);
        }
        if (!named.contains(operator) && !named.contains(customer)) {
            List<String> narrow = Stream.of(Roles.LISTENER, Roles.REGISTRANT)
                    .filter(role -> named.contains(role.equals(Roles.LISTENER) ? listener : registrant))
                    .toList();
            if (!narrow.isEmpty()) {
                return narrow;
            }
            if (named.contains(reader)) {
                return List.of(Roles.READER);
            }
            return named.contains(warehouse) ? List.of(Roles.WAREHOUSE) : List.of();
        }
        return Stream.of(Roles.CUSTOMER, Roles.OPERATOR)
                .filter(role -> named.contains(role.equals(Roles.OPERATOR) ? operator : customer))
                .toList();
    }

    /** @return what stands where a customer's user should */
    @Nullable
    Object userIn(JWTClaimsSet token) {
        return at(token.getClaims(), user);
    }

    /** A claim's own name may have dots in it, as those that are URLs do. */
    @Nullable
    private static Object at(Map<?, ?> claims, String path) {
        if (claims.containsKey(path)) {
            return claims.get(path);
        }
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
                Object found = at(inner, path.substring(dot + 1));
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }
}
