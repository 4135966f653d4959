package dev.warren.edge.logging;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Formats the message of a text log line, followed by the ids of its trace, order and request. Control characters become
 * question marks, so that text from a client can neither start a line nor move a terminal's cursor. Logback's {@code
 * %replace} would need four regular expressions for each line.
 */
public final class MessageConverter extends ClassicConverter {

    @Override
    public String convert(ILoggingEvent event) {
        Map<String, String> ids = event.getMDCPropertyMap();
        var line = new StringBuilder(192).append(event.getFormattedMessage());
        append(line, " trace=", ids.get("trace_id"));
        append(line, " order=", ids.get("correlation_id"));
        append(line, " request=", ids.get("request_id"));
        for (int i = 0; i < line.length(); i++) {
            if (Character.isISOControl(line.charAt(i))) {
                line.setCharAt(i, '?');
            }
        }
        return line.toString();
    }

    private static void append(StringBuilder line, String label, @Nullable String id) {
        if (id != null && !id.isEmpty()) {
            line.append(label).append(id);
        }
    }
}
