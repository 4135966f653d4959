package dev.warren.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.EventCodec;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds data that a service could not store as the saga has it. Not thread-safe. */
final class DataChecks {

    final WorkMeter meter;
    private final EventCodec codec;
    private final Set<String> checked = new HashSet<>();

    DataChecks(EventCodec codec, WorkMeter meter) {
        this.meter = meter;
        this.codec = codec;
    }

    /** @throws Finding if the value cannot be written */
    String json(@Nullable Object value) {
        try {
            String json = value == null ? "null" : new String(codec.write(value), StandardCharsets.UTF_8);
            meter.countJson(json.length());
            return json;
        } catch (IOException e) {
            throw notJson(Objects.requireNonNull(value), firstLine(e));
        }
    }

    /** @param before the JSON of the data before the decision */
    void requireUnchanged(@Nullable Object data, String before) {
        if (!json(data).equals(before)) {
            throw new Finding(
                    "A function changes the data in place, from %s to %s, so other orders cannot be explored. Return a changed copy"
                            .formatted(before, json(data)));
        }
    }

    /** Returns the JSON of the data. */
    String requireSurvivesJson(Object data) {
        String json = json(data);
        if (!checked.add(json + data.hashCode())) {
            return json;
        }
        try {
            String path = difference(data, codec.read(json.getBytes(StandardCharsets.UTF_8), data.getClass()), "data");
            if (path != null) {
                throw notJson(data, "%s has another value or type when %s is read".formatted(path, json));
            }
            return json;
        } catch (IOException e) {
            throw notJson(data, firstLine(e));
        }
    }

    private static String firstLine(IOException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    private static Finding notJson(Object value, String reason) {
        return new Finding("%s does not survive JSON: %s. Use records of concrete types, or pass the service's codec(…)"
                .formatted(value.getClass().getSimpleName(), reason));
    }

    /** Returns the path of the first difference, or null. It compares fields, because a class need not have equals. */
    private static @Nullable String difference(@Nullable Object value, @Nullable Object read, String path) {
        if (value == null || read == null) {
            return value == null && (read == null || read.equals(Optional.empty())) ? null : path;
        }
        if (value instanceof Optional<?> one && read instanceof Optional<?> other) {
            return difference(one.orElse(null), other.orElse(null), path);
        }
        if (value instanceof Map<?, ?> one && read instanceof Map<?, ?> other) {
            return one.size() != other.size()
                    ? path
                    : first(one.keySet().stream()
                            .map(key -> difference(one.get(key), other.get(key), path + "[" + key + "]")));
        }
        if (value instanceof Collection<?> one && read instanceof Collection<?> other) {
            List<?> ones = new ArrayList<>(one);
            List<?> others = new ArrayList<>(other);
            return ones.size() != others.size()
                    ? path
                    : first(IntStream.range(0, ones.size())
                            .mapToObj(i -> one instanceof Set
                                            && others.stream().anyMatch(it -> difference(ones.get(i), it, path) == null)
                                    ? null
                                    : difference(ones.get(i), others.get(i), path + "[" + i + "]")));
        }
        if (value instanceof Object[] one && read instanceof Object[] other) {
            return difference(Arrays.asList(one), Arrays.asList(other), path);
        }
        if (!value.getClass().equals(read.getClass())) {
            return path;
        }
        // Equality of the application's own classes can ignore a field.
        var fields = Stream.<Class<?>>iterate(value.getClass(), Objects::nonNull, Class::getSuperclass)
                .filter(it -> !(value instanceof Enum) && !(value instanceof JsonNode))
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> !Modifier.isStatic(it.getModifiers()) && !it.isSynthetic())
                .toList();
        if (fields.isEmpty() || !fields.stream().allMatch(Field::trySetAccessible)) {
            return Objects.deepEquals(value, read)
                            || value.toString().equals(read.toString())
                            || (fields.isEmpty() && isPlainObject(value))
                    ? null
                    : path;
        }
        return first(fields.stream()
                .map(field -> difference(
                        Values.attempt(() -> field.get(value)).orElse(null),
                        Values.attempt(() -> field.get(read)).orElse(null),
                        path + "." + field.getName())));
    }

    private static boolean isPlainObject(Object value) {
        return !value.getClass().isArray() && !(value instanceof Enum) && !(value instanceof JsonNode);
    }

    private static @Nullable String first(Stream<@Nullable String> differences) {
        return differences.filter(Objects::nonNull).findFirst().orElse(null);
    }
}
