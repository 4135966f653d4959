package dev.warren.edge.problem;

import io.micronaut.context.MessageSource;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.validation.validator.messages.DefaultMessageInterpolator;
import io.micronaut.validation.validator.messages.DefaultMessageInterpolatorContext;
import jakarta.inject.Singleton;
import jakarta.validation.ConstraintViolationException;
import java.util.Locale;
import java.util.Optional;

/**
 * Ends a validation when it has found as many violations as a problem lists. Micronaut hashes the whole request for each
 * violation, so finding all of them takes quadratic time. Its validator cannot fail fast, and the interpolator of
 * messages is the only extension that it calls for each violation.
 */
@Singleton
@Replaces(DefaultMessageInterpolator.class)
final class ViolationLimit extends DefaultMessageInterpolator {

    ViolationLimit(MessageSource messages) {
        super(messages, Optional::empty);
    }

    @Override
    public String interpolate(String template, Context context, Locale locale) {
        if (context instanceof DefaultMessageInterpolatorContext validation) {
            var found = validation.getValidatorContext().getOverallViolations();
            if (found.size() >= Problem.MAX_ERRORS) {
                throw new ConstraintViolationException(found);
            }
        }
        return super.interpolate(template, context, locale);
    }
}
