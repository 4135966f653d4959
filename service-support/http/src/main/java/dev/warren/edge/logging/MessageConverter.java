package dev.warren.edge.logging;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Formats the message of a text log line, the ids of its trace, order and request, the line break and the stack trace.
 * All of it passes through {@link LogText}. Logback's {@code %replace} would need several regular expressions for each
 * line, and cannot tell the line breaks of a stack trace from those in an exception's message.
 */
public final class MessageConverter extends ThrowableProxyConverter {

    @Override
    public String convert(ILoggingEvent event) {
        Map<String, String> ids = event.getMDCPropertyMap();
        var line = new StringBuilder(192).append(event.getFormattedMessage());
        append(line, " trace=", ids.get("trace_id"));
        append(line, " order=", ids.get("correlation_id"));
        append(line, " request=", ids.get("request_id"));
        return LogText.safe(line) + System.lineSeparator() + super.convert(event);
    }

    @Override
    protected String throwableProxyToString(IThrowableProxy thrown) {
        return super.throwableProxyToString(LogText.safe(thrown));
    }

    private static void append(StringBuilder line, String label, @Nullable String id) {
        if (id != null && !id.isEmpty()) {
            line.append(label).append(id);
        }
    }
}
