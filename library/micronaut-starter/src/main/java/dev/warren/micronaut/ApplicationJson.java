package dev.warren.micronaut;

import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.starter.Format8Check;
import io.micronaut.context.ApplicationContext;
import io.micronaut.json.JsonMapper;

/** Applies {@code warren.json}, which chooses the mapper for events. */
record ApplicationJson(ApplicationContext context) {
    private static final String PROPERTY = "warren.json";

    private static final String FOR_EXISTING = "application-for-existing";

    void applyTo(FrameworkHooks service) {
        String chosen = context.getProperty(PROPERTY, String.class, "");
        boolean forOwnEvents = chosen.equalsIgnoreCase("application");
        if (chosen.equalsIgnoreCase("format-8")) {
            service.omitMapperHeader();
            return;
        }
        if (chosen.isEmpty()) {
            new Format8Check(service).requireProperty("default");
        } else {
            new Format8Check(service).requireSameHeaders(/* checksTypes= */ false);
        }
        if (chosen.equalsIgnoreCase("default")) {
            return;
        }
        if (!forOwnEvents && !chosen.isEmpty() && !chosen.equalsIgnoreCase(FOR_EXISTING)) {
            throw new IllegalStateException(
                    "%s must be default, application or %s but was \"%s\"".formatted(PROPERTY, FOR_EXISTING, chosen));
        }
        ApplicationMapper mapper = context.findBean(JsonMapper.class)
                .map(it -> new ApplicationMapper(it, context))
                .orElse(null);
        if (mapper != null) {
            service.codec(new ApplicationCodec(Jackson2Codec.byDefault(), mapper, !chosen.isEmpty(), forOwnEvents));
        } else if (!chosen.isEmpty()) {
            throw new IllegalStateException(
                    PROPERTY + " is \"" + chosen + "\", but the application has no JsonMapper bean."
                            + " Add micronaut-serde-jackson or micronaut-jackson-databind, or remove the property");
        }
    }
}
