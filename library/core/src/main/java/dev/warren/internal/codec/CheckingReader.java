package dev.warren.internal.codec;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads as a mapper does, but refuses {@link MisnamedFields} and what the {@link ValueCheck} finds. A subclass connects
 * it to one version of Jackson. Thread-safe.
 *
 * @param <R> that version's {@code ObjectReader}
 * @param <P> its property of a bean
 */
public abstract class CheckingReader<R, P> {
    private final Set<Class<?>> ignoringUnknown = ConcurrentHashMap.newKeySet();
    private final Map<Type, R> readers = new ConcurrentHashMap<>();

    protected abstract R readerFor(Type type);

    /** Reads the JSON, passes each unknown field to {@link #report}, and each value to the check if there is one. */
    protected abstract Object read(R reader, byte[] json, MisnamedFields misnamed, @Nullable ValueCheck values)
            throws IOException;

    protected abstract String nameOf(P property);

    public final Object read(byte[] json, Type type) throws IOException {
        R reader = readers.computeIfAbsent(type, this::readerFor);
        MessageSource source = MessageSource.current();
        ValueCheck values = source.isChecked() ? new ValueCheck(source) : null;
        var misnamed = new MisnamedFields();
        Object event = read(reader, json, misnamed, values);
        // It comes first, because it explains a missing value better.
        misnamed.requireNoneLost(json, (body, remaining) -> read(reader, body, remaining, null));
        if (values != null) {
            values.requireUnchanged();
            misnamed.requireKnownField(json, event);
        }
        return event;
    }

    /**
     * Returns whether the mapper must stop ignoring the unknown fields of a class. With
     * {@code @JsonIgnoreProperties(ignoreUnknown = true)}, it would skip them without reporting them.
     */
    protected final boolean takesOver(Class<?> type, JsonIgnoreProperties.@Nullable Value ignored) {
        boolean ignoresUnknown = ignored != null && ignored.getIgnoreUnknown();
        if (ignoresUnknown) {
            ignoringUnknown.add(type);
        }
        return ignoresUnknown;
    }

    /** Records an unknown field if it resembles a property, and returns whether the caller must skip its value. */
    protected final boolean report(
            MisnamedFields misnamed,
            Class<?> owner,
            String unknown,
            Iterator<P> properties,
            Function<P, List<String>> aliases) {
        boolean isChecked = MessageSource.current().isChecked();
        if (properties.hasNext()) {
            misnamed.addUnknown(owner, unknown);
        }
        properties.forEachRemaining(known -> {
            if (MisnamedFields.areAlike(unknown, nameOf(known))
                    || (isChecked && MisnamedFields.differInIs(unknown, nameOf(known)))) {
                misnamed.add(owner, unknown, nameOf(known), aliases.apply(known));
            }
        });
        return ignoringUnknown.contains(owner);
    }
}
