package dev.warren.edge.security;

import io.micronaut.core.convert.ArgumentConversionContext;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.bind.binders.TypedRequestArgumentBinder;
import io.micronaut.security.authentication.Authentication;
import io.micronaut.security.config.SecurityConfiguration;
import io.micronaut.security.filters.SecurityFilter;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Tells who sent a request. */
@Singleton
public final class Callers {

    private final boolean secured;

    Callers(@Nullable SecurityConfiguration security) {
        this.secured = security != null;
    }

    boolean areKnown() {
        return secured;
    }

    /** @return empty if the service is secured and the request has no token, as open routes allow */
    public Optional<Caller> of(HttpRequest<?> request) {
        return secured ? request.getUserPrincipal(Authentication.class).map(Callers::of) : Optional.of(Caller.ANYBODY);
    }

    /** {@link TokenVerifier} lets no customer pass whose name is not an id, and nobody without a role. */
    static Caller of(Authentication token) {
        Instant until = (Instant) token.getAttributes().getOrDefault(TokenVerifier.UNTIL, Instant.MIN);
        if (token.getRoles().stream().allMatch(Roles.REGISTRANT::equals)) {
            // The user that nobody is: it owns nothing, and what it asks is counted.
            return new Caller(token.getName(), Optional.of(new UUID(0, 0)), until);
        }
        return token.getRoles().contains(Roles.OPERATOR)
                        || token.getRoles().contains(Roles.SUPPORT)
                        || token.getRoles().contains(Roles.LISTENER)
                        || token.getRoles().contains(Roles.READER)
                ? Caller.operator(token.getName(), until)
                : Caller.customer(UUID.fromString(token.getName()), until);
    }

    /** Makes {@link Caller} a parameter that controllers can have. */
    @Singleton
    static final class CallerBinder implements TypedRequestArgumentBinder<Caller> {

        private final Callers callers;

        CallerBinder(Callers callers) {
            this.callers = callers;
        }

        @Override
        public Argument<Caller> argumentType() {
            return Argument.of(Caller.class);
        }

        @Override
        public BindingResult<Caller> bind(ArgumentConversionContext<Caller> context, HttpRequest<?> request) {
            if (callers.areKnown() && !request.getAttributes().contains(SecurityFilter.KEY)) {
                // Asked again after the filters.
                return BindingResult.unsatisfied();
            }
            Optional<Caller> caller = Optional.of(callers.of(request)
                    .orElseThrow(
                            () -> new IllegalStateException(("%s has a Caller parameter but allows requests without a"
                                            + " token. Declare its roles with @Secured.")
                                    .formatted(request.getPath()))));
            return () -> caller;
        }
    }
}
