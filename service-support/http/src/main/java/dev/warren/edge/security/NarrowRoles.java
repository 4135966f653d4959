package dev.warren.edge.security;

import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.http.HttpRequest;
import io.micronaut.security.annotation.Secured;
import io.micronaut.security.authentication.Authentication;
import io.micronaut.security.rules.SecurityRule;
import io.micronaut.security.rules.SecurityRuleResult;
import io.micronaut.web.router.RouteAttributes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/** Roles that open a few operations and nothing else. A rule, because {@code @Secured} would also let them in wherever any token will do. */
@Singleton
@Requires(beans = SecuritySettings.class)
public final class NarrowRoles implements SecurityRule<HttpRequest<?>> {

    private static final Map<String, Pattern> OPENS = Map.of(
            Roles.LISTENER,
            Pattern.compile("GET (/events(/socket)?|/orders/events)"),
            Roles.REGISTRANT,
            Pattern.compile("GET /services(/[^/]+)?|GET /registry|(PUT|DELETE) /registry/.+"));

    /** These open the routes that name them. A caller who has one of them has no other role. */
    private static final Set<String> NAMED_BY_ROUTES = Set.of(Roles.READER, Roles.WAREHOUSE);

    NarrowRoles() {}

    /** The narrow roles that may call an operation, in alphabetical order. */
    public static List<String> allowedAt(String method, String path) {
        return OPENS.entrySet().stream()
                .filter(it -> it.getValue().matcher(method + " " + path).matches())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    @Override
    public Publisher<SecurityRuleResult> check(@Nullable HttpRequest<?> request, @Nullable Authentication caller) {
        if (request != null && caller != null && caller.getRoles().stream().anyMatch(NAMED_BY_ROUTES::contains)) {
            boolean isNamed = RouteAttributes.getRouteMatch(request)
                    .flatMap(route -> route.getAnnotationMetadata().getValue(Secured.class, String[].class))
                    .filter(roles -> List.of(roles).containsAll(caller.getRoles()))
                    .isPresent();
            return Publishers.just(isNamed ? SecurityRuleResult.ALLOWED : SecurityRuleResult.REJECTED);
        }
        if (request == null || caller == null || caller.getRoles().stream().noneMatch(OPENS::containsKey)) {
            return Publishers.just(SecurityRuleResult.UNKNOWN);
        }
        boolean isOpen =
                allowedAt(request.getMethodName(), request.getPath()).stream().anyMatch(caller.getRoles()::contains);
        return Publishers.just(isOpen ? SecurityRuleResult.ALLOWED : SecurityRuleResult.REJECTED);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
