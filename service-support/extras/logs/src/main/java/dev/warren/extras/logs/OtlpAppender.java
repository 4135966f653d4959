package dev.warren.extras.logs;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.warren.edge.logging.LogText;
import io.opentelemetry.api.logs.LoggerProvider;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.context.Context;

/** Hands lines to OpenTelemetry, with the fields that they have in JSON. Never blocks: what does not fit into the queue is dropped. */
final class OtlpAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    private final LoggerProvider collector;

    OtlpAppender(LoggerProvider collector) {
        this.collector = collector;
    }

    @Override
    protected void append(ILoggingEvent line) {
        String level = line.getLevel().toString();
        var record = collector
                .get(line.getLoggerName())
                .logRecordBuilder()
                // A line's trace is in the MDC: one thread works for many traces in a batch.
                .setContext(Context.root())
                .setTimestamp(line.getInstant())
                .setSeverity(Severity.valueOf(level))
                .setSeverityText(level)
                .setBody(text(line))
                .setAttribute("thread", line.getThreadName());
        String instance = getContext().getProperty("instance");
        if (instance != null) {
            record.setAttribute("instance", instance);
        }
        line.getMDCPropertyMap()
                .forEach((name, value) -> record.setAttribute(
                        name.equals("correlation_id") ? "order_id" : name, value == null ? "" : LogText.safe(value)));
        record.emit();
    }

    /** With the stack trace, which would be cut short in an attribute. */
    private static String text(ILoggingEvent line) {
        var thrown = line.getThrowableProxy();
        return LogText.safe(String.valueOf(line.getFormattedMessage()))
                + (thrown == null ? "" : "\n" + ThrowableProxyUtil.asString(LogText.safe(thrown)));
    }
}
