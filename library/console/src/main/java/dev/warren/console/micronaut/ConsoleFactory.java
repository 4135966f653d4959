package dev.warren.console.micronaut;

import dev.warren.console.ConsoleServer;
import dev.warren.console.internal.Console;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.condition.Condition;
import io.micronaut.context.condition.ConditionContext;
import io.micronaut.context.env.Environment;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.context.event.StartupEvent;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Optional;

/** Configures the console, and serves it on its own port. */
@Factory
@Requires(property = "warren.console.enabled", pattern = "true|local")
@Requires(property = "warren.enabled", notEquals = "false")
@Requires(classes = WarrenTemplate.class)
class ConsoleFactory {

    private final Environment environment;
    private final WarrenTemplate template;
    private final Optional<ConsoleSpans> spans;

    ConsoleFactory(Environment environment, WarrenTemplate template, Optional<ConsoleSpans> spans) {
        this.environment = environment;
        this.template = template;
        this.spans = spans;
    }

    Console console() {
        String readOnly = property(environment, "read-only", "false");
        if (!readOnly.equals("true") && !readOnly.equals("false")) {
            throw new IllegalArgumentException(
                    "warren.console.read-only must be true or false but was \"%s\"".formatted(readOnly));
        }
        return Console.of(template::warren, spans.map(it -> it.source).orElse(null), System.getenv())
                .roles(
                        property(environment, "read-role", Console.READ_ROLE),
                        property(environment, "change-role", Console.CHANGE_ROLE))
                .readOnly(readOnly.equals("true"));
    }

    static String property(Environment environment, String name, String otherwise) {
        return environment.getProperty("warren.console." + name, String.class, otherwise);
    }

    @Context
    @Bean(preDestroy = "close")
    @Requires(condition = HasOwnPort.class)
    ConsoleServer server(@Property(name = "warren.console.port", defaultValue = "8000") int port) throws IOException {
        return new ConsoleServer(console().localHandler(), port);
    }

    /** Starts to build the index. */
    @Singleton
    @Requires(condition = HasOwnPort.class)
    ApplicationEventListener<StartupEvent> startup() {
        return event -> Console.prepare(template.warren());
    }

    public static final class HasOwnPort implements Condition {
        @Override
        @SuppressWarnings("rawtypes") // as Condition declares it
        public boolean matches(ConditionContext context) {
            return context.containsProperty("warren.console.port")
                    || context.getProperty("warren.console.enabled", String.class, "")
                            .equals("local");
        }
    }
}
