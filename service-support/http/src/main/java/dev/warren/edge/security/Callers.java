package dev.warren.edge.security;

import io.micronaut.core.convert.ArgumentConversionContext;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.bind.binders.TypedRequestArgumentBinder;
import io.micronaut.security.authentication.Authentication;
import io.micronaut.security.config.SecurityConfiguration;
import io.micronaut.security.filters.SecurityFilter;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Identifies the sender of a request. */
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
        return secured ? request.getUserPrincipal(Authentication.class).map(Caller::of) : Optional.of(Caller.ANYBODY);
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
                // Micronaut binds the argument again after the filters.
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
