package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the properties and header names of a received message within AMQP's limit of 255 bytes, so that it can always be
 * stored and published again. The client decodes each invalid byte to a character of three bytes. From version 5.36 it
 * then cuts the text, as this class does for earlier versions.
 */
final class ShortStrings {

    private static final int MOST_BYTES = 255;

    private ShortStrings() {}

    static BasicProperties fitted(BasicProperties it) {
        boolean fits = fits(it.getContentType())
                && fits(it.getContentEncoding())
                && fits(it.getCorrelationId())
                && fits(it.getReplyTo())
                && fits(it.getExpiration())
                && fits(it.getMessageId())
                && fits(it.getType())
                && fits(it.getUserId())
                && fits(it.getAppId())
                && fits(it.getClusterId())
                && namesFit(it.getHeaders());
        return fits
                ? it
                : it.builder()
                        .contentType(cut(it.getContentType()))
                        .contentEncoding(cut(it.getContentEncoding()))
                        .correlationId(cut(it.getCorrelationId()))
                        .replyTo(cut(it.getReplyTo()))
                        .expiration(cut(it.getExpiration()))
                        .messageId(cutId(it.getMessageId()))
                        .type(cut(it.getType()))
                        .userId(cut(it.getUserId()))
                        .appId(cut(it.getAppId()))
                        .clusterId(cut(it.getClusterId()))
                        .headers(it.getHeaders() == null ? null : withCutNames(it.getHeaders()))
                        .build();
    }

    private static boolean fits(@Nullable String text) {
        return text == null
                || text.length() <= MOST_BYTES / 3
                || text.getBytes(StandardCharsets.UTF_8).length <= MOST_BYTES;
    }

    private static boolean namesFit(@Nullable Object value) {
        if (value instanceof Map<?, ?> table) {
            for (var entry : table.entrySet()) {
                if (!fits(entry.getKey().toString()) || !namesFit(entry.getValue())) {
                    return false;
                }
            }
        }
        return !(value instanceof List<?> values) || values.stream().allMatch(ShortStrings::namesFit);
    }

    private static Map<String, @Nullable Object> withCutNames(Map<?, ?> table) {
        var result = new LinkedHashMap<String, @Nullable Object>();
        table.forEach((name, value) -> result.put(cut(name.toString(), MOST_BYTES), cutNamesIn(value)));
        return result;
    }

    private static @Nullable Object cutNamesIn(@Nullable Object value) {
        if (value instanceof Map<?, ?> table) {
            return withCutNames(table);
        }
        return value instanceof List<?> values
                ? values.stream().map(ShortStrings::cutNamesIn).toList()
                : value;
    }

    /** It keeps a replacement character, or ids that differ only in their lost ends would count as duplicates. */
    private static @Nullable String cutId(@Nullable String id) {
        return id == null || fits(id) ? id : cut(id, MOST_BYTES - 3) + '\uFFFD';
    }

    private static @Nullable String cut(@Nullable String text) {
        return text == null ? null : cut(text, MOST_BYTES);
    }

    private static String cut(String text, int bytes) {
        var rest = CharBuffer.wrap(text);
        StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .encode(rest, ByteBuffer.allocate(bytes), true);
        return text.substring(0, rest.position());
    }
}
