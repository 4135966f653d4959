package dev.warren.console.internal;

import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.deadletters.DisplayedBody;
import dev.warren.internal.events.Correlation;
import dev.warren.messaging.deadletters.Audit;
import dev.warren.messaging.deadletters.DeadLetter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter with its message and history.
 *
 * @param failures the latest failed attempts, each as its time and reason
 * @param body null if it is not text; it is then in {@code bodyBase64}
 * @param truncated whether only the first part of the body is shown
 * @param original as it was before the first edit, or null
 */
record DeadLetterView(
        UUID id,
        String messageId,
        @Nullable String type,
        @Nullable String subject,
        String reason,
        String handler,
        long attempts,
        Instant firstFailedAt,
        Instant lastFailedAt,
        DeadLetter.Status status,
        int version,
        @Nullable String contentType,
        @Nullable String correlationId,
        @Nullable String stackTrace,
        List<String> failures,
        Map<String, String> headers,
        @Nullable String body,
        @Nullable String bodyBase64,
        long bodySize,
        boolean truncated,
        List<Action> auditLog,
        @Nullable DeadLetterView original) {

    record Action(
            Instant at,
            Audit.Action action,
            String actor,
            @Nullable String note) {}

    static DeadLetterView of(
            DeadLetter letter, @Nullable String subject, List<Audit.Entry> auditLog, @Nullable DeadLetter original) {
        var body = DisplayedBody.of(letter);
        Map<String, Object> received = Headers.of(letter.properties());
        var headers = new TreeMap<String, String>();
        received.forEach((name, value) -> headers.put(name, String.valueOf(value)));
        headers.remove(FailedMessages.STACK_TRACE);
        headers.remove(FailedMessages.HISTORY);
        return new DeadLetterView(
                letter.id(),
                letter.messageId(),
                letter.type(),
                subject,
                letter.reason(),
                letter.handler(),
                letter.attempts(),
                letter.firstFailedAt(),
                letter.lastFailedAt(),
                letter.status(),
                letter.version(),
                letter.properties().getContentType(),
                Correlation.shown(letter.properties()),
                letter.stackTrace().orElse(null),
                received.get(FailedMessages.HISTORY) instanceof List<?> history
                        ? history.stream().map(String::valueOf).toList()
                        : List.of(),
                headers,
                body.text(),
                body.base64(),
                body.size(),
                body.truncated(),
                auditLog.stream()
                        .map(it -> new Action(it.at(), it.action(), it.actor(), it.note()))
                        .toList(),
                original == null ? null : of(original, null, List.of(), null));
    }
}
