package dev.warren.edge.json;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonMappingException.Reference;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Where reading failed, and what stands there in the body.
 *
 * @param field in JSON form, for example {@code items[0].quantity}; empty for the body itself
 */
record Place(String field, JsonNode node) {

    static Place of(JsonNode body, Exception problem) {
        Place place = new Place("", body);
        if (problem instanceof JsonMappingException mapping) {
            for (Reference step : mapping.getPath()) {
                place = step.getFieldName() == null ? place.item(step.getIndex()) : place.within(step.getFieldName());
            }
        }
        return place;
    }

    Place within(String name) {
        return new Place(field.isEmpty() ? name : field + "." + name, node.path(name));
    }

    /** @param path in JSON form, from here */
    Place at(String path) {
        Place place = this;
        for (String step : path.split("[.\\[]")) {
            place = step.endsWith("]")
                    ? place.item(Integer.parseInt(step, 0, step.length() - 1, 10))
                    : place.within(step);
        }
        return place;
    }

    private Place item(int index) {
        return new Place(field + "[" + index + "]", node.path(index));
    }

    boolean isNothing() {
        return node.isNull() || node.isMissingNode();
    }

    /** A number or boolean as itself, a string's text; null for what is no single value. */
    @Nullable
    Object value() {
        return switch (node.getNodeType()) {
            case NUMBER -> node.numberValue();
            case BOOLEAN -> node.booleanValue();
            case STRING -> node.textValue();
            case ARRAY, BINARY, MISSING, NULL, OBJECT, POJO -> null;
        };
    }

    /** Its JSON type, in words. */
    String kind() {
        return switch (node.getNodeType()) {
            case OBJECT -> "an object";
            case ARRAY -> "an array";
            case STRING -> "a string";
            case NUMBER -> "a number";
            case BOOLEAN -> "a boolean";
            case NULL, MISSING -> "nothing";
            case BINARY, POJO -> "something else";
        };
    }

    /**
     * What a field takes.
     *
     * @param kind its JSON type, as {@link Place#kind}
     * @param words the rule for people
     */
    record Expected(String kind, String words) {

        private static final Set<Class<?>> WHOLE =
                Set.of(byte.class, short.class, int.class, Byte.class, Short.class, Integer.class);

        private static final Set<Class<?>> LONG = Set.of(long.class, Long.class, BigInteger.class);

        private static final Set<Class<?>> DECIMAL =
                Set.of(float.class, double.class, Float.class, Double.class, BigDecimal.class, Number.class);

        static Expected of(@Nullable Class<?> type) {
            if (type == null) {
                return new Expected("", "is not valid");
            }
            if (WHOLE.contains(type)) {
                return new Expected("a number", "must be a whole number within 32 bits");
            }
            if (LONG.contains(type)) {
                return new Expected("a number", "must be a whole number within 64 bits");
            }
            if (DECIMAL.contains(type)) {
                return new Expected("a number", "must be a number");
            }
            if (type == boolean.class || type == Boolean.class) {
                return new Expected("a boolean", "must be true or false");
            }
            if (type.isEnum()) {
                return new Expected("a string", "must be one of " + Arrays.toString(type.getEnumConstants()));
            }
            if (type == UUID.class) {
                return new Expected("a string", "must be a UUID");
            }
            if (Temporal.class.isAssignableFrom(type)) {
                return new Expected("a string", "must be a time such as 2026-01-31T12:00:00Z");
            }
            if (type == Duration.class) {
                return new Expected("a string", "must be a duration such as PT30S");
            }
            if (CharSequence.class.isAssignableFrom(type)) {
                return new Expected("a string", "must be a string");
            }
            return type.isArray() || Collection.class.isAssignableFrom(type)
                    ? new Expected("an array", "must be an array")
                    : new Expected("an object", "must be an object");
        }
    }
}
