package dev.warren.internal.support;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads settings records from a configuration and checks their values. An error names the key, the bounds and the
 * value.
 */
public final class Settings {

    private record Unit(String name, Duration length) {}

    /** Of times in settings, the longest first. */
    private static final List<Unit> UNITS = List.of(
            new Unit("d", Duration.ofDays(1)),
            new Unit("h", Duration.ofHours(1)),
            new Unit("m", Duration.ofMinutes(1)),
            new Unit("s", Duration.ofSeconds(1)),
            new Unit("ms", Duration.ofMillis(1)),
            new Unit("us", Duration.ofNanos(1_000)),
            new Unit("ns", Duration.ofNanos(1)));

    /** Bound while all settings are checked together, so that a failed check is collected instead of thrown. */
    private static final ScopedValue<List<Bounds>> COLLECTED = ScopedValue.newInstance();

    private Settings() {}

    /** Where an application's configuration is; each adapter has its own. */
    @FunctionalInterface
    public interface Source {

        /** @return a value of this type, or null if it is not set */
        @Nullable
        Object find(String name, Type type);
    }

    /**
     * A setting that a record declares.
     *
     * @param name such as {@code messaging.batch-size}
     * @param usual the default, or empty if there is none
     */
    public record Known(String name, Type type, String usual, String meaning) {

        private static Known of(RecordComponent component) {
            String group = component
                    .getDeclaringRecord()
                    .getAnnotation(Setting.Group.class)
                    .name();
            String name = component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            var setting = component.getAnnotation(Setting.class);
            return new Known(group + '.' + name, component.getGenericType(), setting.usual(), setting.meaning());
        }

        private @Nullable Object in(Source configuration) {
            Object set = configuration.find(name, type);
            return set != null || usual.isEmpty() ? set : parsed(usual, type);
        }
    }

    /** What this record asks for itself, without the groups within it. */
    public static List<Known> of(Class<? extends Record> group) {
        return Stream.of(group.getRecordComponents())
                .filter(it -> it.isAnnotationPresent(Setting.class))
                .map(Known::of)
                .toList();
    }

    /**
     * Makes a record of settings and of the groups within it.
     *
     * @throws IllegalArgumentException if a value is outside of its bounds
     */
    public static <R extends Record> R read(Class<R> group, Source configuration) {
        var components = List.of(group.getRecordComponents());
        var types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        var values = components.stream().map(it -> valueOf(it, configuration)).toArray();
        try {
            return group.getConstructor(types).newInstance(values);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException refused ? refused : new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("%s must be a public record".formatted(group.getName()), e);
        }
    }

    private static @Nullable Object valueOf(RecordComponent component, Source configuration) {
        return component.getType().isRecord()
                ? read(component.getType().asSubclass(Record.class), configuration)
                : Known.of(component).in(configuration);
    }

    private static Object parsed(String written, Type type) {
        if (type == Duration.class) {
            return duration(written);
        }
        if (type == int.class) {
            return Integer.valueOf(written);
        }
        return type == boolean.class ? (Object) Boolean.valueOf(written) : written;
    }

    /** Parses a number with a unit, such as {@code 90d}. */
    public static Duration duration(String written) {
        String unit = written.replaceFirst("\\d+", "");
        long times = Long.parseLong(written.substring(0, written.length() - unit.length()));
        return UNITS.stream()
                .filter(it -> it.name().equals(unit))
                .findFirst()
                .orElseThrow()
                .length()
                .multipliedBy(times);
    }

    /**
     * What was found of one value.
     *
     * @param refusal what is wrong, in a sentence; empty when nothing is
     */
    public record Bounds(String key, String least, String most, String refusal) {}

    /** @throws IllegalArgumentException if the value is outside of the bounds, which are inclusive */
    public static <T extends Comparable<T>> void between(String key, T value, T least, T most) {
        boolean isWithin = value.compareTo(least) >= 0 && value.compareTo(most) <= 0;
        String refusal = isWithin
                ? ""
                : "%s must be %s..%s but was %s".formatted(key, written(least), written(most), written(value));
        if (COLLECTED.isBound()) {
            COLLECTED.get().add(new Bounds(key, written(least), written(most), refusal));
        } else if (!isWithin) {
            throw new IllegalArgumentException(refusal);
        }
    }

    /** Runs checks of settings on this thread, and returns all of them instead of ending at the first that fails. */
    public static List<Bounds> collectChecks(Runnable checks) {
        var collected = new ArrayList<Bounds>();
        ScopedValue.where(COLLECTED, collected).run(checks);
        return collected;
    }

    /** As it stands in a configuration: {@code 90d}, not {@code PT2160H}. */
    public static String written(Object value) {
        if (!(value instanceof Duration time)) {
            return value.toString();
        }
        if (time.isZero()) {
            return "0s";
        }
        return UNITS.stream()
                .filter(unit -> time.equals(unit.length().multipliedBy(time.dividedBy(unit.length()))))
                .findFirst()
                .map(unit -> time.dividedBy(unit.length()) + unit.name())
                .orElseThrow();
    }
}
