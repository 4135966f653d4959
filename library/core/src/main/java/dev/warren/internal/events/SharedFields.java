package dev.warren.internal.events;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.codec.Encodings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares the versions of an event by the fields that have the same name and JSON type in both. */
final class SharedFields {

    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** A publisher may read the clock once for each version. */
    private static final Duration TIME_TOLERANCE = Duration.ofSeconds(5);

    /** Saves an exception for each text that is no timestamp. */
    private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT.+");

    private SharedFields() {}

    /** Returns whether each message has its own counterpart in every other version, given the messages of each. */
    static boolean havePairs(List<List<Message>> versions) {
        if (versions.stream().map(List::size).distinct().count() > 1) {
            return false;
        }
        var earlier = new ArrayList<List<JsonNode>>();
        for (List<Message> version : versions) {
            var bodies = new ArrayList<JsonNode>();
            for (Message message : version) {
                byte[] json =
                        Encodings.asJson(message.properties(), message.body()).orElse(message.body());
                try {
                    bodies.add(JSON.readTree(json));
                } catch (IOException unreadable) {
                    // Consumers park unpaired copies, so nothing is lost.
                    return false;
                }
            }
            if (!earlier.stream().allMatch(it -> haveCounterparts(it, bodies))) {
                return false;
            }
            earlier.add(bodies);
        }
        return true;
    }

    private static boolean haveCounterparts(List<JsonNode> bodies, List<JsonNode> others) {
        // The order is usually the same, and the search below can take another event's counterpart.
        if (IntStream.range(0, bodies.size()).allMatch(i -> agree(bodies.get(i), others.get(i)))) {
            return true;
        }
        var unmatched = new ArrayList<JsonNode>(others);
        for (JsonNode body : bodies) {
            OptionalInt match = IntStream.range(0, unmatched.size())
                    .filter(i -> agree(body, unmatched.get(i)))
                    .findFirst();
            if (match.isEmpty()) {
                return false;
            }
            unmatched.remove(match.getAsInt());
        }
        return true;
    }

    private static boolean agree(JsonNode one, JsonNode other) {
        if (one.isNull() || other.isNull()) {
            return isEmpty(one) && isEmpty(other);
        }
        // A version may change a field's type, as from whole cents to a decimal amount.
        if (one.getNodeType() != other.getNodeType() || one.isIntegralNumber() != other.isIntegralNumber()) {
            return true;
        }
        if (one.isObject()) {
            return one.properties().stream()
                    .allMatch(it -> !other.has(it.getKey()) || agree(it.getValue(), other.path(it.getKey())));
        }
        if (one.isArray()) {
            return one.size() == other.size()
                    && IntStream.range(0, one.size()).allMatch(i -> agree(one.path(i), other.path(i)));
        }
        if (one.isTextual()) {
            return one.asText().equalsIgnoreCase(other.asText()) || areCloseTimes(one.asText(), other.asText());
        }
        return one.isNumber() ? one.decimalValue().compareTo(other.decimalValue()) == 0 : one.equals(other);
    }

    private static boolean isEmpty(JsonNode value) {
        return value.isContainerNode()
                ? value.isEmpty()
                : value.isNull() || value.asText().isEmpty();
    }

    private static boolean areCloseTimes(String one, String other) {
        if (!TIMESTAMP.matcher(one).matches() || !TIMESTAMP.matcher(other).matches()) {
            return false;
        }
        try {
            return Duration.between(time(one), time(other)).abs().compareTo(TIME_TOLERANCE) <= 0;
        } catch (DateTimeParseException notATime) {
            return false;
        }
    }

    private static Instant time(String text) {
        TemporalAccessor time = DateTimeFormatter.ISO_DATE_TIME.parseBest(text, Instant::from, LocalDateTime::from);
        return time instanceof LocalDateTime local ? local.toInstant(ZoneOffset.UTC) : Instant.from(time);
    }
}
