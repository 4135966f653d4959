package dev.warren.internal.runtime;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.events.Subjects;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the subject of a stored message, and the keys by which a search finds it. A key is a UUID, so the index holds
 * no text of the application. Thread-safe.
 */
public record MessageKeys(Decoder decoder) {

    /** A larger body is not read, so only its headers can name its subject. */
    static final String BODY = "case when octet_length(body) <= 262144 then body else ''::bytea end as body";

    private static final Logger log = LoggerFactory.getLogger(MessageKeys.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final List<String> HEADERS = List.of(
            "cloudEvents:subject",
            "cloudEvents_subject",
            "cloudEvents:id",
            "cloudEvents:correlationid",
            "cloudEvents_correlationid",
            "warren-original-message-id");
    private static final int MOST_VALUES = 30;
    private static final int LONGEST_SHOWN = 200;

    /** Reads a message with the service's event classes, and returns its subject. Throws if it cannot be read. */
    public interface Decoder {
        @Nullable
        Object subject(BasicProperties properties, byte[] body);
    }

    /** Returns the keys under which a text may be stored. A text that looks like a UUID may be a hashed subject too. */
    static List<UUID> ofQuery(String text) {
        return List.of(key(text), Subjects.id(text));
    }

    private static UUID key(String text) {
        return ID.matcher(text).matches() ? UUID.fromString(text) : Subjects.id(text);
    }

    /** @param rowId the primary key of its row */
    Set<UUID> of(String rowId, BasicProperties properties, byte[] body) {
        Optional<String> subject = decoded(properties, body);
        // The subject of an unreadable message without a header can be any of its first values.
        Stream<String> subjects =
                subject.isPresent() || header(properties) != null ? subject.stream() : values(properties, body);
        return Stream.of(
                        subjects,
                        HEADERS.stream().map(it -> Headers.text(properties, it)),
                        Stream.of(rowId, properties.getMessageId(), properties.getCorrelationId()))
                .flatMap(it -> it)
                .filter(Objects::nonNull)
                .map(MessageKeys::key)
                .collect(Collectors.toSet());
    }

    /** Returns the subject as the application wrote it, or else as it was sent, or null. */
    @Nullable
    String subject(BasicProperties properties, byte[] body) {
        String header = header(properties);
        String subject = decoded(properties, body)
                .or(() -> values(properties, body)
                        .filter(it -> Subjects.id(it).toString().equals(header))
                        .findFirst())
                .orElse(header);
        return subject == null || subject.length() <= LONGEST_SHOWN
                ? subject
                : subject.substring(0, LONGEST_SHOWN) + "…";
    }

    private static @Nullable String header(BasicProperties properties) {
        String header = Headers.text(properties, HEADERS.get(0));
        return header == null ? Headers.text(properties, HEADERS.get(1)) : header;
    }

    private Optional<String> decoded(BasicProperties properties, byte[] body) {
        try {
            return Optional.ofNullable(unwrapped(decoder.subject(properties, body)))
                    .map(Object::toString);
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
            log.debug(
                    "Message {} has no readable subject: {}",
                    properties.getMessageId(),
                    e.getClass().getName());
            return Optional.empty();
        }
    }

    /** An operator knows 4711, and not {@code OrderId[value=4711]}. */
    private static @Nullable Object unwrapped(@Nullable Object subject) {
        return subject instanceof Record && subject.getClass().getRecordComponents().length == 1
                ? Subjects.first(subject.getClass()).apply(subject)
                : subject;
    }

    /** Returns the first texts and numbers of a body, up to the place where it stops being JSON. */
    private static Stream<String> values(BasicProperties properties, byte[] body) {
        var values = new ArrayList<String>();
        try (var parser = JSON.createParser(Encodings.asJson(properties, body).orElse(body))) {
            for (var token = parser.nextToken();
                    token != null && values.size() < MOST_VALUES;
                    token = parser.nextToken()) {
                if (token.isNumeric() || token == JsonToken.VALUE_STRING) {
                    values.add(parser.getText());
                }
            }
        } catch (IOException e) {
            log.debug("Message {} is not JSON", properties.getMessageId());
        }
        return values.stream();
    }
}
