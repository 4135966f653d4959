package dev.warren.micronaut;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.Jackson2Codec;
import io.micronaut.context.ApplicationContext;
import io.micronaut.json.JsonMapper;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Applies {@code warren.json}, which chooses the mapper for events. */
record ApplicationJson(ApplicationContext context) {
    private static final String PROPERTY = "warren.json";

    private static final Map<String, PropertyNamingStrategy> NAMINGS = Map.of(
            "SNAKE_CASE", PropertyNamingStrategies.SNAKE_CASE,
            "UPPER_SNAKE_CASE", PropertyNamingStrategies.UPPER_SNAKE_CASE,
            "KEBAB_CASE", PropertyNamingStrategies.KEBAB_CASE,
            "LOWER_CASE", PropertyNamingStrategies.LOWER_CASE,
            "LOWER_DOT_CASE", PropertyNamingStrategies.LOWER_DOT_CASE,
            "UPPER_CAMEL_CASE", PropertyNamingStrategies.UPPER_CAMEL_CASE);

    void applyTo(WarrenBuilder service) {
        String chosen = context.getProperty(PROPERTY, String.class, "");
        boolean forOwnEvents = chosen.equalsIgnoreCase("application");
        service.keepEarlierJson(chosen.isEmpty() ? "default" : null);
        if (chosen.equalsIgnoreCase("default")) {
            return;
        }
        if (!forOwnEvents && !chosen.isEmpty()) {
            throw new IllegalStateException(
                    "%s must be default or application but was \"%s\"".formatted(PROPERTY, chosen));
        }
        ApplicationMapper mapper = context.findBean(JsonMapper.class)
                .map(it -> new ApplicationMapper(it, context))
                .orElse(null);
        if (mapper != null) {
            service.checkedCodec(new ApplicationCodec(Jackson2Codec.byDefault(), mapper, forOwnEvents, naming(mapper)));
        } else if (forOwnEvents) {
            throw new IllegalStateException(
                    PROPERTY + " is \"application\", but the application has no JsonMapper bean."
                            + " Add micronaut-serde-jackson or micronaut-jackson-databind, or remove the property");
        }
    }

    private @Nullable CheckedCodec naming(ApplicationMapper mapper) {
        String prefix = mapper.isSerde() ? "micronaut.serde" : "jackson";
        PropertyNamingStrategy strategy =
                NAMINGS.get(context.getProperty(prefix + ".property-naming-strategy", String.class, ""));
        return strategy == null
                ? null
                : new Jackson2Codec(Jackson2Codec.defaultMapper().setPropertyNamingStrategy(strategy));
    }
}
