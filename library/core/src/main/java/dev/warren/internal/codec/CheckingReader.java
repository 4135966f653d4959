package dev.warren.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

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
public abstract class CheckingReader<R, P> implements JsonMapping {
    private final Set<Class<?>> ignoringUnknown = ConcurrentHashMap.newKeySet();
    private final Map<Type, R> readers = new ConcurrentHashMap<>();
    private final Map<Type, R> checkedReaders = new ConcurrentHashMap<>();

    protected abstract R readerFor(Type type);

    /**
     * Returns a reader that obeys {@code @JsonEnumDefaultValue}. The data of a saga is not read with it, because it would
     * be stored again without its unknown constant.
     */
    protected abstract R withEnumDefaults(R reader);

    /** Reads the JSON, passes each unknown field to {@link #report}, and each value to the check if there is one. */
    protected abstract Object read(R reader, byte[] json, MisnamedFields misnamed, @Nullable ValueCheck values)
            throws IOException;

    protected abstract String nameOf(P property);

    public final Object read(byte[] json, Type type) throws IOException {
        MessageSource source = MessageSource.current();
        ValueCheck values = source.isChecked() ? new ValueCheck(source, this, /* isResultUsed= */ true) : null;
        return readChecked(json, type, values, this);
    }

    /**
     * Checks a message that a framework has read.
     *
     * @param framework the mapper that has read it
     */
    public final void check(byte[] json, Type type, JsonMapping framework) throws IOException {
        MessageSource source = MessageSource.current();
        ValueCheck values = source.isChecked() ? new ValueCheck(source, framework, /* isResultUsed= */ false) : null;
        try {
            var unused = readChecked(json, type, values, framework);
        } catch (MisnamedFieldException e) {
            throw e;
        } catch (IOException e) {
            // The framework may have guessed at the value on which Jackson has failed.
            if (values != null) {
                values.requireUnchanged();
            }
            throw e;
        }
    }

    private Object readChecked(byte[] json, Type type, @Nullable ValueCheck values, JsonMapping mapper)
            throws IOException {
        R reader = values == null
                ? readers.computeIfAbsent(type, this::readerFor)
                : checkedReaders.computeIfAbsent(type, it -> withEnumDefaults(readerFor(it)));
        var misnamed = new MisnamedFields();
        Object event = read(reader, json, misnamed, values);
        // It comes first, because it explains a missing value better.
        misnamed.requireNoneLost(json, (body, remaining) -> read(reader, body, remaining, null));
        if (values != null) {
            values.requireUnchanged();
            values.keys().requireUnchanged(json);
            misnamed.requireKnownField(json, event);
            // What Warren has published was written by a mapper, so it need not be parsed again.
            if (!MessageSource.current().sendsZeros()
                    && DuplicateKeys.hasSecondValue(json)
                    && !writesSecondValue(mapper, event)) {
                throw new ChangedValueException("""
                        the message has two values for one key, or a second value after its end, and only one would \
                        be read. Correct the publisher, and edit the message""");
            }
        }
        return event;
    }

    /** Jackson writes a key twice if a class has a property with the name of its type id. */
    private static boolean writesSecondValue(JsonMapping mapper, @Nullable Object event) {
        try {
            return event != null
                    && DuplicateKeys.hasSecondValue(mapper.toJson(event).getBytes(UTF_8));
        } catch (IOException | RuntimeException onlyReadable) {
            return false;
        }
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
