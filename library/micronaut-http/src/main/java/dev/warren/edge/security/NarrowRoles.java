package dev.warren.edge.security;

import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.http.HttpRequest;
import io.micronaut.security.authentication.Authentication;
import io.micronaut.security.rules.SecurityRule;
import io.micronaut.security.rules.SecurityRuleResult;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/** Roles that open a few operations and nothing else. A rule, because {@code @Secured} would also let them in wherever any token will do. */
@Singleton
@Requires(beans = SecuritySettings.class)
final class NarrowRoles implements SecurityRule<HttpRequest<?>> {

    private static final Map<String, Pattern> OPENS = Map.of(
            Roles.LISTENER,
            Pattern.compile("GET /events(/socket)?"),
            Roles.REGISTRANT,
            Pattern.compile("GET /services(/[^/]+)?|GET /registry|(PUT|DELETE) /registry/.+"));

    @Override
    public Publisher<SecurityRuleResult> check(@Nullable HttpRequest<?> request, @Nullable Authentication caller) {
        if (request == null || caller == null || caller.getRoles().stream().noneMatch(OPENS::containsKey)) {
            return Publishers.just(SecurityRuleResult.UNKNOWN);
        }
        String asked = request.getMethodName() + " " + request.getPath();
        boolean isOpen = OPENS.entrySet().stream()
                .anyMatch(it -> caller.getRoles().contains(it.getKey())
                        && it.getValue().matcher(asked).matches());
        return Publishers.just(isOpen ? SecurityRuleResult.ALLOWED : SecurityRuleResult.REJECTED);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
