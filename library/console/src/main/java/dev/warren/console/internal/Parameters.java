package dev.warren.console.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** The parameters of a call, from its query and from the JSON object in its body. A bad value is a 400 response. */
record Parameters(ObjectNode values) {

    private static final int LARGEST_BODY = 1 << 20;
    private static final int LONGEST_TEXT = 1_000;
    private static final int DEFAULT_LIMIT = 25;
    private static final int LARGEST_LIMIT = 200;

    /** Spring Security reads these. */
    private static final Set<String> OF_SECURITY_FILTERS = Set.of("_csrf", "access_token");

    static Parameters of(ConsoleRequest request) {
        ObjectNode values = Json.MAPPER.createObjectNode();
        String query = request.query();
        try {
            for (String pair : query == null ? new String[0] : query.split("&")) {
                String[] parts = pair.split("=", 2);
                if (!pair.isEmpty()) {
                    String value = parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8);
                    add(values, URLDecoder.decode(parts[0], UTF_8), values.textNode(value));
                }
            }
        } catch (IllegalArgumentException e) {
            throw Problem.invalid("The query is not correctly percent-encoded");
        }
        if (request.method().equals("POST")) {
            body(request).properties().forEach(it -> add(values, it.getKey(), it.getValue()));
        }
        return new Parameters(values);
    }

    private static void add(ObjectNode values, String name, JsonNode value) {
        JsonNode before = values.replace(name, value);
        if (before != null && !(value.isValueNode() && before.asText().equals(value.asText()))) {
            throw Problem.invalid("The parameter %s has more than one value. Give it once".formatted(shortened(name)));
        }
    }

    /** A selection that was ignored would make an action apply to more than its caller meant. */
    void requireOnly(String route, List<String> known) {
        for (var parameter : values.properties()) {
            if (!known.contains(parameter.getKey()) && !OF_SECURITY_FILTERS.contains(parameter.getKey())) {
                throw Problem.invalid("%s has no parameter %s. %s"
                        .formatted(
                                route,
                                shortened(parameter.getKey()),
                                known.isEmpty() ? "It takes none" : "Its parameters are " + String.join(", ", known)));
            }
        }
    }

    private static String shortened(String name) {
        return name.substring(0, Math.min(name.length(), 100));
    }

    private static ObjectNode body(ConsoleRequest request) {
        try {
            byte[] body = request.body().readNBytes(LARGEST_BODY + 1);
            if (body.length > LARGEST_BODY) {
                throw new Problem(413, "TOO_LARGE", "The limit for a request is %s bytes".formatted(LARGEST_BODY));
            }
            if (body.length == 0) {
                return Json.MAPPER.createObjectNode();
            }
            if (Json.MAPPER
                            .reader()
                            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                            .readTree(body)
                    instanceof ObjectNode object) {
                return object;
            }
            throw Problem.invalid("The request's body must be a JSON object");
        } catch (IOException e) {
            throw Problem.invalid("The request's body must be a JSON object, but could not be read as one");
        }
    }

    /** Returns a text of any length and content. */
    Optional<String> content(String name) {
        JsonNode value = values.path(name);
        if (value.isContainerNode()) {
            throw Problem.invalid(name + " must be a text but was an object or a list");
        }
        return values.hasNonNull(name) ? Optional.of(value.asText()) : Optional.empty();
    }

    Optional<String> optional(String name) {
        return content(name).map(text -> {
            if (text.isBlank() || text.length() > LONGEST_TEXT || text.indexOf('\0') >= 0) {
                throw Problem.invalid("%s must have 1 to %s characters, not be blank and contain no NUL character"
                        .formatted(name, LONGEST_TEXT));
            }
            return text;
        });
    }

    String text(String name) {
        return required(name, optional(name));
    }

    static <T> T required(String name, Optional<T> value) {
        return value.orElseThrow(() -> Problem.invalid("The parameter %s is required".formatted(name)));
    }

    <T> Optional<T> parsed(String name, String expected, Function<String, T> parser) {
        return optional(name).map(text -> {
            try {
                return parser.apply(text);
            } catch (IllegalArgumentException | DateTimeException | IndexOutOfBoundsException e) {
                throw Problem.invalid("%s must be %s but was %s".formatted(name, expected, text));
            }
        });
    }

    Optional<UUID> uuid(String name) {
        return parsed(name, "a UUID", UUID::fromString);
    }

    Optional<Long> number(String name) {
        return parsed(name, "a whole number", Long::valueOf);
    }

    Optional<Integer> between(String name, int least, int most) {
        return number(name).map(number -> {
            if (number < least || number > most) {
                throw Problem.invalid("%s must be %s..%s but was %s".formatted(name, least, most, number));
            }
            return number.intValue();
        });
    }

    <E extends Enum<E>> Optional<E> constant(String name, Class<E> type) {
        return parsed(name, "one of " + Arrays.toString(type.getEnumConstants()), text -> Enum.valueOf(type, text));
    }

    boolean flag(String name) {
        String value = optional(name).orElse("false");
        if (!value.equals("true") && !value.equals("false")) {
            throw Problem.invalid("%s must be true or false but was %s".formatted(name, value));
        }
        return value.equals("true");
    }

    int limit() {
        return between("limit", 1, LARGEST_LIMIT).orElse(DEFAULT_LIMIT);
    }

    /** Returns an object whose values are texts or null. */
    Map<String, String> texts(String name) {
        var texts = new HashMap<String, String>();
        JsonNode object = values.path(name);
        if (values.hasNonNull(name) && !object.isObject()) {
            throw Problem.invalid(name + " must be an object");
        }
        for (var entry : object.properties()) {
            if (!entry.getValue().isTextual() && !entry.getValue().isNull()) {
                throw Problem.invalid("%s.%s must be a text or null".formatted(name, entry.getKey()));
            }
            texts.put(entry.getKey(), entry.getValue().textValue());
        }
        return texts;
    }
}
