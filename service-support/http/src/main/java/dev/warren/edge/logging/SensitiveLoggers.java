package dev.warren.edge.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * A Logback filter that drops the {@code DEBUG} and {@code TRACE} output of libraries that handle requests, messages,
 * rows, emails or settings, whichever level is configured for them. That output contains tokens, passwords and personal
 * data, in too many forms to mask. The default {@code logback.xml} installs the filter. Thread-safe.
 *
 * <p>It recognizes the libraries by a fixed list of packages, so it may not cover one that you add. A service with its
 * own {@code logback.xml} needs {@code <turboFilter class="dev.warren.edge.logging.SensitiveLoggers" />} in it.
 *
 * @since 0.1.0
 */
public final class SensitiveLoggers extends TurboFilter {

    private static final List<String> LIBRARIES = List.of(
            "io.micronaut.",
            "io.netty.",
            "reactor.",
            "org.postgresql.",
            "com.zaxxer.hikari.",
            "org.flywaydb.",
            "com.rabbitmq.",
            "jakarta.mail",
            "org.eclipse.angus.",
            "io.opentelemetry.",
            "org.apache.",
            "jdk.",
            "sun.",
            "javax.net.");

    /** Explains why a bean is disabled, at startup. */
    private static final String BEAN_CONDITIONS = "io.micronaut.context.condition";

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        // Levels first: this runs for every call of isTraceEnabled.
        boolean isEnabledDetail =
                !level.isGreaterOrEqual(Level.INFO) && level.isGreaterOrEqual(logger.getEffectiveLevel());
        return isEnabledDetail && isSensitive(logger.getName()) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private static boolean isSensitive(String logger) {
        return LIBRARIES.stream().anyMatch(logger::startsWith) && !logger.startsWith(BEAN_CONDITIONS);
    }
}
