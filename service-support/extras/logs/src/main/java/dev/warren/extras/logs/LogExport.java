package dev.warren.extras.logs;

import ch.qos.logback.classic.Logger;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.core.annotation.Order;
import io.micronaut.core.order.Ordered;
import io.micronaut.runtime.context.scope.refresh.RefreshEvent;
import io.opentelemetry.api.OpenTelemetry;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Sends the log to a collector, beside the console, from the moment that the settings are checked. */
@Context
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
@Requires(property = "otel.logs.exporter", value = "otlp")
final class LogExport {

    /** @param first among them Micronaut's reader of {@code logger.levels}, which resets the log when it is made */
    LogExport(OpenTelemetry telemetry, List<ApplicationEventListener<RefreshEvent>> first) {
        var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        var appender = new OtlpAppender(telemetry.getLogsBridge());
        appender.setContext(root.getLoggerContext());
        appender.start();
        // Never detached: the lines of a shutdown count, until OpenTelemetry itself ends.
        root.addAppender(appender);
    }
}
