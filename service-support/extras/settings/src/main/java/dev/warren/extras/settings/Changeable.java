package dev.warren.extras.settings;

import dev.warren.edge.settings.Live;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.beans.BeanIntrospection;
import io.micronaut.core.beans.BeanIntrospector;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.core.naming.NameUtils;
import io.micronaut.core.type.Argument;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** What can change while running: the levels of loggers, and the components of the {@link Live} records on the class path. */
public final class Changeable {

    private static final Map<String, BeanIntrospection<?>> RECORDS = new TreeMap<>();

    static {
        for (var record : BeanIntrospector.SHARED.findIntrospections(Live.class)) {
            Stream.of(record.getConstructorArguments()).forEach(it -> RECORDS.put(name(record, it), record));
        }
    }

    private Changeable() {}

    public static List<String> names() {
        return Stream.concat(Stream.of(LogLevels.PREFIX + "LOGGER"), RECORDS.keySet().stream())
                .toList();
    }

    public static boolean includes(String setting) {
        return setting.startsWith(LogLevels.PREFIX) || RECORDS.containsKey(setting);
    }

    /** The record that has the setting; empty for a log level and for an unknown setting. */
    public static Optional<Class<?>> declaringRecord(String setting) {
        return Optional.ofNullable(RECORDS.get(setting)).map(BeanIntrospection::getBeanType);
    }

    /**
     * Checks a value by the code that checks it at a start. Settings that are unknown here pass: they may be another service's.
     *
     * @throws IllegalArgumentException if it is refused
     */
    public static void check(Change change) {
        var record = RECORDS.get(change.setting());
        if (record != null) {
            make(
                    record,
                    Map.of(change.setting(), change),
                    it -> parse(
                            name(record, it),
                            it,
                            it.getAnnotationMetadata()
                                    .stringValue(Bindable.class, "defaultValue")
                                    .orElse("")));
        } else if (change.setting().startsWith(LogLevels.PREFIX)) {
            LogLevels.check(change);
        }
    }

    @SuppressWarnings("unchecked") // records are final
    static <R extends Record> R changed(R atStart, Map<String, Change> changes) {
        var record = BeanIntrospection.getIntrospection((Class<R>) atStart.getClass());
        return make(
                record,
                changes,
                it -> record.getProperty(it.getName()).orElseThrow().get(atStart));
    }

    private static <R> R make(
            BeanIntrospection<R> record, Map<String, Change> changes, Function<Argument<?>, Object> unchanged) {
        Object[] values = Stream.of(record.getConstructorArguments())
                .map(it -> {
                    Change change = changes.get(name(record, it));
                    return change == null || change.value() == null
                            ? unchanged.apply(it)
                            : parse(change.setting(), it, change.value());
                })
                .toArray();
        try {
            return record.instantiate(values);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Object parse(String name, Argument<?> type, String value) {
        // The converter takes every other text for false.
        boolean isNoTruth = type.getWrapperType() == Boolean.class && !value.matches("true|false");
        Optional<?> parsed;
        try {
            parsed = isNoTruth ? Optional.empty() : ConversionService.SHARED.convert(value, type);
        } catch (ArithmeticException tooLarge) {
            parsed = Optional.empty();
        }
        String wanted = type.getType() == Duration.class
                ? "a whole number with its unit (250ms, 30s, 5m, 12h)"
                : "of type " + type.getSimpleName();
        return parsed.orElseThrow(
                () -> new IllegalArgumentException("%s must be %s but was \"%s\"".formatted(name, wanted, value)));
    }

    private static String name(BeanIntrospection<?> record, Argument<?> component) {
        return record.stringValue(ConfigurationProperties.class).orElseThrow() + "."
                + NameUtils.hyphenate(component.getName(), true);
    }
}
