package dev.warren.edge.security;

import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.security.authentication.Authentication;
import io.micronaut.security.rules.SecurityRule;
import io.micronaut.security.rules.SecurityRuleResult;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/** A listener's token opens the live feed and nothing else. A rule, because {@code @Secured} would also let it in wherever any token will do. */
@Singleton
@Requires(beans = SecuritySettings.class)
final class ListenerRule implements SecurityRule<HttpRequest<?>> {

    @Override
    public Publisher<SecurityRuleResult> check(@Nullable HttpRequest<?> request, @Nullable Authentication caller) {
        if (request == null || caller == null || !caller.getRoles().contains(Roles.LISTENER)) {
            return Publishers.just(SecurityRuleResult.UNKNOWN);
        }
        boolean isFeed =
                request.getMethod() == HttpMethod.GET && request.getPath().equals("/events");
        return Publishers.just(isFeed ? SecurityRuleResult.ALLOWED : SecurityRuleResult.REJECTED);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
