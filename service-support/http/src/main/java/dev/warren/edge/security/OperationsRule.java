package dev.warren.edge.security;

import io.micronaut.context.annotation.Replaces;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.http.HttpRequest;
import io.micronaut.inject.ExecutableMethod;
import io.micronaut.management.endpoint.EndpointSensitivityProcessor;
import io.micronaut.management.endpoint.health.DetailsVisibility;
import io.micronaut.management.endpoint.health.HealthEndpoint;
import io.micronaut.security.authentication.Authentication;
import io.micronaut.security.filters.SecurityFilter;
import io.micronaut.security.rules.SecurityRuleResult;
import io.micronaut.security.rules.SensitiveEndpointRule;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/** Restricts the sensitive management endpoints, and the details of the others, to operators. */
@Singleton
@Replaces(SensitiveEndpointRule.class)
@Requires(beans = SecuritySettings.class)
final class OperationsRule extends SensitiveEndpointRule {

    OperationsRule(EndpointSensitivityProcessor sensitivity) {
        super(sensitivity);
    }

    @Override
    protected Publisher<SecurityRuleResult> checkSensitiveAuthenticated(
            HttpRequest<?> request, Authentication caller, ExecutableMethod<?, ?> endpoint) {
        return Publishers.just(isOperator(caller) ? SecurityRuleResult.ALLOWED : SecurityRuleResult.REJECTED);
    }

    @Override
    protected Publisher<SecurityRuleResult> checkNotSensitive(
            HttpRequest<?> request, @Nullable Authentication caller, ExecutableMethod<?, ?> endpoint) {
        if (!isOperator(caller)) {
            // The health endpoint checks only for authentication, not for roles.
            request.removeAttribute(SecurityFilter.AUTHENTICATION, Authentication.class);
        }
        return Publishers.just(SecurityRuleResult.ALLOWED);
    }

    private static boolean isOperator(@Nullable Authentication caller) {
        return caller != null && caller.getRoles().contains(Roles.OPERATOR);
    }

    /** Shows health details only to authenticated callers, which {@link OperationsRule} limits to operators. */
    @Singleton
    @Requires(beans = SecuritySettings.class)
    static final class HealthDetails implements BeanCreatedEventListener<HealthEndpoint> {

        @Override
        public HealthEndpoint onCreated(BeanCreatedEvent<HealthEndpoint> event) {
            event.getBean().setDetailsVisible(DetailsVisibility.AUTHENTICATED);
            return event.getBean();
        }
    }
}
