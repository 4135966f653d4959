package dev.warren.console.micronaut;

import dev.warren.WarrenBuilder;
import dev.warren.console.internal.SpanSource;
import dev.warren.micronaut.WarrenCustomizer;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import io.opentelemetry.api.OpenTelemetry;
import jakarta.inject.Singleton;

/** Records Warren's spans for the console. */
@Singleton
@Requires(property = "warren.console.spans", value = "true")
@Requires(classes = WarrenCustomizer.class)
final class ConsoleSpans implements WarrenCustomizer {

    final SpanSource source = SpanSource.recent();
    private final ApplicationContext context;

    ConsoleSpans(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public void customize(WarrenBuilder service) {
        source.record(service, context.containsBean(OpenTelemetry.class));
    }
}
