package dev.warren.spring.boot;

import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the application's properties refer to the {@code rabbit} health indicator. Otherwise it stays off, because
 * it would take the application down with the broker, although the outbox keeps the events meanwhile.
 */
final class RabbitHealthCondition implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return isRequested(context.getEnvironment());
    }

    static boolean isRequested(Environment environment) {
        return Properties.anySet(environment, "management.health.rabbit")
                || Binder.get(environment)
                        .bind("management.endpoint.health.group", Bindable.mapOf(String.class, String.class))
                        .orElse(Map.of())
                        .values()
                        .stream()
                        .anyMatch(it -> it.contains("rabbit"));
    }
}
