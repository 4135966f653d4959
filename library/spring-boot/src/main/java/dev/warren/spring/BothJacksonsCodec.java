package dev.warren.spring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.EventClass;
import dev.warren.messaging.encoding.Jackson2Codec;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.util.function.SingletonSupplier;

/** Uses Jackson 3 for the classes that need it, and Jackson 2 for all others so that their messages stay the same. */
final class BothJacksonsCodec implements CheckedCodec {

    private enum Need {
        NONE,
        /** Jackson 2 writes the class correctly, but cannot create it. */
        READING,
        ANNOTATIONS
    }

    private final Jackson2Codec two = new Jackson2Codec(Jackson2Codec.defaultMapper());
    private final Supplier<CheckedCodec> three = SingletonSupplier.of(Jackson3Codec::byDefault)::obtain;
    private final Map<Type, Need> needs = new ConcurrentHashMap<>();

    private Need need(Type event) {
        return needs.computeIfAbsent(event, type -> {
            var shape = new EventClass(type);
            if (!shape.annotationsOnlyFor(3).isEmpty()) {
                return Need.ANNOTATIONS;
            }
            return shape.annotationsOnlyFor(2).isEmpty()
                            && shape.parts().stream().anyMatch(this::needsJackson3)
                    ? Need.READING
                    : Need.NONE;
        });
    }

    /** Without its Kotlin module, Jackson 2 can create some Kotlin classes but misses their defaults and Booleans. */
    private boolean needsJackson3(Class<?> part) {
        boolean lacksKotlin = KotlinDetector.isKotlinType(part)
                && two.mapper().getRegisteredModuleIds().stream()
                        .noneMatch(it -> it.toString().contains("Kotlin"));
        return (lacksKotlin || two.cannotCreate(part, part).isPresent())
                && three.get().cannotCreate(part, part).isEmpty();
    }

    private CheckedCodec reader(Type event) {
        return need(event) == Need.NONE ? two : three.get();
    }

    private CheckedCodec writer(Type event) {
        return need(event) == Need.ANNOTATIONS ? three.get() : two;
    }

    @Override
    public byte[] write(Object event) throws IOException {
        return writer(event.getClass()).write(event);
    }

    @Override
    public Object read(byte[] json, Type type) throws IOException {
        Object event = reader(type).read(json, type);
        return event != null && need(type) == Need.ANNOTATIONS ? orAsWrittenBefore(event, json, type) : event;
    }

    /**
     * Earlier releases ignored the annotations, and their messages and sagas may still be stored. Those are recognized by
     * properties that only Jackson 2 knows.
     */
    private Object orAsWrittenBefore(Object event, byte[] json, Type type) throws IOException {
        JsonNode received = two.mapper().readTree(json);
        long lost;
        try {
            lost = lost(received, two.mapper().readTree(three.get().write(event)));
        } catch (IOException onlyReadable) {
            return event;
        }
        Class<?> raw = ResolvableType.forType(type).toClass();
        if (lost == 0 || two.cannotCreate(raw, raw).isPresent()) {
            return event;
        }
        try {
            Object earlier = two.read(json, type);
            return lost(received, two.mapper().readTree(two.write(earlier))) < lost ? earlier : event;
        } catch (IOException notOfAnEarlierRelease) {
            return event;
        }
    }

    /** Counts the properties of a message that are missing after it was read and written again. */
    private static long lost(JsonNode received, JsonNode again) {
        if (received.isArray()) {
            return IntStream.range(0, received.size())
                    .mapToLong(i -> lost(received.get(i), again.path(i)))
                    .sum();
        }
        return received.properties().stream()
                .mapToLong(it -> again.has(it.getKey()) ? lost(it.getValue(), again.get(it.getKey())) : 1)
                .sum();
    }

    @Override
    public int jacksonVersion(Class<?> event) {
        return reader(event).jacksonVersion(event);
    }

    @Override
    public List<String> unwrittenFields(Class<?> event, Class<?> type) {
        return writer(event).unwrittenFields(event, type);
    }

    @Override
    public List<String> unreadFields(Class<?> event, Class<?> type) {
        return reader(event).unreadFields(event, type);
    }

    @Override
    public Optional<String> cannotCreate(Class<?> event, Class<?> type) {
        return reader(event).cannotCreate(event, type);
    }
}
