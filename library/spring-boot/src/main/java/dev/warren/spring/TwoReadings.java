package dev.warren.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.codec.CheckedCodec;
import java.io.IOException;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.stream.IntStream;

/** Which of two events that were read from one message has all the values of the other. */
enum TwoReadings {
    SAME,
    FIRST_HAS_MORE,
    SECOND_HAS_MORE,
    DIFFERENT;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Compares their JSON, because an event class need not implement {@code equals}. */
    static TwoReadings compare(Object first, Object second, CheckedCodec codec) {
        if (Objects.equals(first, second)) {
            return SAME;
        }
        JsonNode one;
        JsonNode other;
        try {
            one = JSON.readTree(codec.write(first));
            other = JSON.readTree(codec.write(second));
        } catch (IOException onlyReadable) {
            return SAME;
        }
        if (covers(one, other)) {
            return covers(other, one) ? SAME : FIRST_HAS_MORE;
        }
        return covers(other, one) ? SECOND_HAS_MORE : DIFFERENT;
    }

    private static boolean covers(JsonNode whole, JsonNode part) {
        if (part.isObject()) {
            return part.properties().stream().allMatch(it -> covers(whole.path(it.getKey()), it.getValue()));
        }
        if (part.isArray()) {
            return IntStream.range(0, part.size()).allMatch(i -> covers(whole.path(i), part.get(i)));
        }
        if (part.isTextual()) {
            return whole.equals(part) || isSameInstant(whole.asText(), part.asText());
        }
        boolean isUnset = part.isNumber() ? part.doubleValue() == 0 : !part.booleanValue();
        return isUnset || whole.equals(part);
    }

    /** Jackson converts a time to UTC by default, whereas Warren keeps its offset. */
    private static boolean isSameInstant(String one, String other) {
        try {
            return ZonedDateTime.parse(one).isEqual(ZonedDateTime.parse(other));
        } catch (DateTimeParseException noTime) {
            return false;
        }
    }
}
