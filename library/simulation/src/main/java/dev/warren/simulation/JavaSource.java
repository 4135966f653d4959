package dev.warren.simulation;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes values as Java expressions, and collects the imports that they need. */
final class JavaSource {

    private final Map<String, Class<?>> imported = new HashMap<>();

    String imports() {
        return imported.values().stream()
                .filter(type -> !type.getPackageName().equals("java.lang") && type.getCanonicalName() != null)
                .map(type -> "import %s;".formatted(type.getCanonicalName()))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    String name(Class<?> type) {
        boolean isFree = imported.computeIfAbsent(type.getSimpleName(), name -> type) == type;
        return isFree || type.getCanonicalName() == null ? type.getSimpleName() : type.getCanonicalName();
    }

    /** Returns the constant that holds a value, if it is declared in the same source file as {@code neighbour}. */
    Optional<String> constant(Object value, Class<?> neighbour) {
        for (Class<?> type : neighbour.getNestHost().getNestMembers()) {
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())
                        && field.getType().isInstance(value)
                        && field.trySetAccessible()
                        && Values.attempt(() -> field.get(null)).orElse(null) == value) {
                    return Optional.of(name(type) + "." + field.getName());
                }
            }
        }
        return Optional.empty();
    }

    String of(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case String it -> '"' + escape(it) + '"';
            case Character it -> "(char) " + (int) it;
            case Boolean it -> it.toString();
            case Integer it -> it.toString();
            case Long it -> it + "L";
            case Short it -> "(short) " + it;
            case Byte it -> "(byte) " + it;
            case Double it when Double.isFinite(it) -> it.toString();
            case Float it when Float.isFinite(it) -> it + "f";
            case Enum<?> it -> name(it.getDeclaringClass()) + "." + it.name();
            case Optional<?> it ->
                name(Optional.class)
                        + it.map(present -> ".of(%s)".formatted(of(present))).orElse(".empty()");
            case Set<?> it -> "%s.of(%s)".formatted(name(Set.class), all(it.stream()));
            case Collection<?> it
            when it.stream().anyMatch(element -> element == null) ->
                "%s.asList(%s)".formatted(name(Arrays.class), all(it.stream()));
            case Collection<?> it -> "%s.of(%s)".formatted(name(List.class), all(it.stream()));
            case Map<?, ?> it -> map(it);
            case Record it ->
                "new %s%s(%s)"
                        .formatted(
                                name(it.getClass()),
                                it.getClass().getTypeParameters().length == 0 ? "" : "<>",
                                all(Values.components(it).values().stream()));
            default -> fromText(value);
        };
    }

    private String all(Stream<?> values) {
        return values.map(this::of).collect(Collectors.joining(", "));
    }

    private String map(Map<?, ?> map) {
        String type = name(Map.class);
        return map.entrySet().stream()
                .map(it -> "%s.entry(%s, %s)".formatted(type, of(it.getKey()), of(it.getValue())))
                .sorted()
                .collect(Collectors.joining(", ", type + ".ofEntries(", ")"));
    }

    private String fromText(Object value) {
        String text = value.toString();
        return Values.parsers(value.getClass())
                .filter(parser ->
                        Values.parse(parser, text).filter(value::equals).isPresent())
                .findFirst()
                .map(parser -> Modifier.isStatic(parser.getModifiers())
                        ? "%s.%s(%s)".formatted(name(parser.getDeclaringClass()), parser.getName(), of(text))
                        : "new %s(%s)".formatted(name(parser.getDeclaringClass()), of(text)))
                .orElseGet(() -> "null /* replace with your %s */"
                        .formatted(value.getClass().getSimpleName()));
    }

    private static String escape(String text) {
        var escaped = new StringBuilder();
        for (char next : text.toCharArray()) {
            if (next == '"' || next == '\\') {
                escaped.append('\\').append(next);
            } else if (next < ' ') {
                escaped.append(String.format(Locale.ROOT, "\\%03o", (int) next));
            } else {
                escaped.append(next);
            }
        }
        return escaped.toString();
    }
}
