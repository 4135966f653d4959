package dev.warren.edge.security;

import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpStatus;
import io.micronaut.security.authentication.Authentication;
import java.security.Principal;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, which a controller's method can take as a parameter.
 *
 * @param name the user's id, or the subject of any other token, for audit logs
 * @param roles of {@link Roles}
 * @param only the user to whose data the caller is restricted; empty if the caller may see that of all users
 * @param until when the token expires, for streaming responses
 */
public record Caller(String name, Collection<String> roles, Optional<UUID> only, Instant until) implements Principal {

    /** Every caller of an unsecured service. */
    public static final Caller ANYBODY =
            new Caller("anonymous", List.of(Roles.OPERATOR), Optional.empty(), Instant.MAX);

    private static final Set<String> UNRESTRICTED =
            Set.of(Roles.OPERATOR, Roles.SUPPORT, Roles.LISTENER, Roles.READER, Roles.WAREHOUSE);

    /** {@link TokenVerifier} admits no token without a role, and no customer whose name is not an id. */
    static Caller of(Authentication token) {
        Collection<String> roles = token.getRoles();
        Optional<UUID> only = Optional.empty();
        if (Collections.disjoint(roles, UNRESTRICTED)) {
            // A registrant gets the id of no user, so it owns nothing and is rate-limited.
            only = Optional.of(roles.contains(Roles.CUSTOMER) ? UUID.fromString(token.getName()) : new UUID(0, 0));
        }
        Instant until = (Instant) token.getAttributes().getOrDefault(TokenVerifier.UNTIL, Instant.MIN);
        return new Caller(token.getName(), roles, only, until);
    }

    @Override
    public String getName() {
        return name;
    }

    public boolean isOperator() {
        return roles.contains(Roles.OPERATOR);
    }

    public boolean isStaff() {
        return isOperator() || roles.contains(Roles.SUPPORT);
    }

    public boolean isWarehouse() {
        return roles.contains(Roles.WAREHOUSE);
    }

    /** Returns the name to store with an action; null in an unsecured service, whose callers have no names. */
    public @Nullable String author() {
        return equals(ANYBODY) ? null : name;
    }

    public boolean mayActFor(UUID user) {
        return only.isEmpty() || only.get().equals(user);
    }

    /**
     * Refuses a request that names another user. The response does not reveal whether that user exists.
     *
     * @param field the field that names the user
     * @throws ProblemException 403 {@code NOT_YOURSELF}
     */
    public void requireSelf(String field, UUID user) {
        if (!mayActFor(user)) {
            throw new ProblemException(
                            HttpStatus.FORBIDDEN,
                            "NOT_YOURSELF",
                            field + " must be the ID of the authenticated user but was " + user)
                    .at(field, user);
        }
    }
}
