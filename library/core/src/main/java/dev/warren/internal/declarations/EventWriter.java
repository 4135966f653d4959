package dev.warren.internal.declarations;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.FrameworkHeaders;
import dev.warren.internal.codec.KotlinTypes;
import dev.warren.internal.codec.MessageBody;
import dev.warren.internal.codec.MessageBody.Mapper;
import dev.warren.internal.codec.MessageSource;
import dev.warren.internal.codec.PublishedValues;
import dev.warren.internal.codec.Zeros;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Writes the body of each message that a service publishes. Thread-safe. */
public final class EventWriter {
    private final CheckedCodec codec;
    private final Set<Class<?>> plain;
    private final Set<Class<?>> consumed;
    private final FrameworkHeaders frameworkHeaders;
    private final boolean marksMapper;
    private final Consumer<Class<?>> onFirstWrite;
    private final Map<Class<?>, Map<String, Object>> sources = new ConcurrentHashMap<>();
    private final Map<Class<?>, PublishedValues> values = new ConcurrentHashMap<>();

    /**
     * @param plain the classes that go to an existing exchange
     * @param consumed the classes that the service itself reads
     * @param marksMapper whether their messages state that a mapper which the application has set wrote them
     * @param onFirstWrite receives each class once, and must not block
     */
    public EventWriter(
            CheckedCodec codec,
            Set<Class<?>> plain,
            Set<Class<?>> consumed,
            FrameworkHeaders frameworkHeaders,
            boolean marksMapper,
            Consumer<Class<?>> onFirstWrite) {
        this.codec = codec;
        this.plain = plain;
        this.consumed = consumed;
        this.frameworkHeaders = frameworkHeaders;
        this.marksMapper = marksMapper;
        this.onFirstWrite = onFirstWrite;
    }

    FrameworkHeaders frameworkHeaders() {
        return frameworkHeaders;
    }

    MessageBody body(Object event) {
        Class<?> type = event.getClass();
        boolean isPlain = plain.contains(type);
        Mapper given = isPlain && marksMapper ? Mapper.APPLICATION : Mapper.UNMARKED;
        try {
            var ofFramework = codec.writeWithFramework(event, isPlain);
            byte[] json = ofFramework.isPresent() ? ofFramework.get() : codec.write(event);
            // The consumers of an existing exchange have classes of their own.
            if (!isPlain && !codec.isCustom()) {
                values.computeIfAbsent(type, it -> new PublishedValues(codec, it, consumed.contains(it)))
                        .requireSameValues(event, json);
            }
            if (ofFramework.isPresent()) {
                Mapper mapper = codec.usesSerde() ? Mapper.SERDE : Mapper.APPLICATION;
                return new MessageBody(json, mapper, source(type, codec::frameworkWritesZeros));
            }
            Mapper mapper = codec.isDefault() ? Mapper.UNMARKED : given;
            return new MessageBody(json, mapper, source(type, () -> Zeros.areWrittenBy(codec::write)));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "%s cannot be written as JSON: %s"
                            .formatted(event.getClass().getName(), Events.reason(e)),
                    e);
        }
    }

    private Map<String, Object> source(Class<?> event, BooleanSupplier mapperWritesZeros) {
        return sources.computeIfAbsent(event, it -> {
            onFirstWrite.accept(it);
            return MessageSource.describing(
                    !Zeros.areOmittedIn(it) && mapperWritesZeros.getAsBoolean(),
                    codec.isDefault() ? KotlinTypes.unwrittenNames(codec, it) : Set.of());
        });
    }
}
