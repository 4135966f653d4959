package dev.warren.extras.settings;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Sets the levels of loggers, and gives them back those that they had. Not thread-safe. */
final class LogLevels {

    static final String PREFIX = "logger.levels.";

    private static final List<String> LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR", "OFF");

    /** Empty for a logger that had its parent's. */
    private final Map<String, Optional<Level>> before = new HashMap<>();

    static void check(Change change) {
        if (!change.setting().matches("[\\w$-]+(\\.[\\w$-]+)*")) {
            throw new IllegalArgumentException(
                    "%s must end in the name of a logger, such as dev.warren or root".formatted(change.setting()));
        }
        if (change.value() != null && !LEVELS.contains(change.value().toUpperCase(Locale.ROOT))) {
            throw new IllegalArgumentException(
                    "%s must be one of %s but was \"%s\"".formatted(change.setting(), LEVELS, change.value()));
        }
    }

    /** Does nothing for a setting of another kind. A null level takes the change back. */
    void set(String setting, @Nullable String level) {
        if (setting.startsWith(PREFIX) && LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers) {
            var logger = loggers.getLogger(setting.substring(PREFIX.length()));
            var own = before.computeIfAbsent(logger.getName(), name -> Optional.ofNullable(logger.getLevel()));
            logger.setLevel(level == null ? own.orElse(null) : Level.toLevel(level));
        }
    }
}
