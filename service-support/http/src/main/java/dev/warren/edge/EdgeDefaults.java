package dev.warren.edge;

import io.micronaut.context.ApplicationContextBuilder;
import io.micronaut.context.ApplicationContextConfigurer;
import io.micronaut.context.annotation.ContextConfigurer;
import io.micronaut.context.env.MapPropertySource;
import io.micronaut.context.env.yaml.YamlPropertySourceLoader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** Loads {@code defaults.yml} with a lower precedence than every other property source. */
@ContextConfigurer
public final class EdgeDefaults implements ApplicationContextConfigurer {

    /** Far below {@code application.yml}. */
    private static final int LAST = -10_000;

    @Override
    public void configure(ApplicationContextBuilder builder) {
        builder.banner(false);
        builder.propertySources(new MapPropertySource("edge-defaults", read()) {
            @Override
            public int getOrder() {
                return LAST;
            }
        });
    }

    private static Map<String, Object> read() {
        try (InputStream defaults = EdgeDefaults.class.getResourceAsStream("defaults.yml")) {
            return new YamlPropertySourceLoader().read("edge-defaults", defaults);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
