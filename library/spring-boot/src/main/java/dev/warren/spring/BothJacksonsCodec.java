package dev.warren.spring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.internal.codec.ChangedValueException;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.codec.JsonFields;
import dev.warren.internal.codec.MessageSource;
import dev.warren.internal.codec.MisnamedFieldException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.util.function.SingletonSupplier;

/** Uses Jackson 3 for the classes that need it, and Jackson 2 for all others so that their messages stay the same. */
final class BothJacksonsCodec implements CheckedCodec {

    /** @param reader accepts what the writer writes, which stays the same from release to release */
    private record Choice(CheckedCodec writer, CheckedCodec reader) {}

    private final Jackson2Codec two = Jackson2Codec.byDefault();
    private final Supplier<CheckedCodec> twoWithNames =
            lazy(() -> new Jackson2Codec(Jackson2Codec.withParameterNames()));
    private final Supplier<CheckedCodec> three = lazy(Jackson3Codec::byDefault);
    private final Supplier<CheckedCodec> threeLikeTwo = lazy(() -> Jackson3Codec.after(two, true, it -> true));
    private final Supplier<CheckedCodec> threeWithoutAliases = lazy(Jackson3Codec::withEnumNames);
    private final Supplier<CheckedCodec> threeForOthers = lazy(Jackson3Codec::forOtherPublishers);
    private final Map<Type, Choice> choices = new ConcurrentHashMap<>();
    private final Map<Type, DeclaredNames> declaredNames = new ConcurrentHashMap<>();
    private final Map<Set<String>, List<Supplier<CheckedCodec>>> byKotlinNames = new ConcurrentHashMap<>();
    private final Map<Type, Boolean> fitsBoth = new ConcurrentHashMap<>();
    private final boolean othersUseJackson3;

    /** @param othersUseJackson3 whether to read existing queues as Spring AMQP's JSON converter does in Spring Boot 4 */
    BothJacksonsCodec(boolean othersUseJackson3) {
        this.othersUseJackson3 = othersUseJackson3;
    }

    private static Supplier<CheckedCodec> lazy(Supplier<CheckedCodec> codec) {
        return SingletonSupplier.of(codec)::obtain;
    }

    private Choice choice(Type event) {
        return choices.computeIfAbsent(event, type -> choose(new EventClass(type)));
    }

    private Choice choose(EventClass shape) {
        if (!shape.annotationsOnlyFor(3).isEmpty()) {
            return new Choice(three.get(), three.get());
        }
        List<Class<?>> difficult = shape.parts().stream()
                .filter(part -> lacksKotlin(part) || !creates(two, part))
                .filter(part -> creates(three.get(), part))
                .toList();
        if (difficult.isEmpty() || !shape.annotationsOnlyFor(2).isEmpty()) {
            return new Choice(two, two);
        }
        if (difficult.stream().allMatch(part -> !lacksKotlin(part) && creates(twoWithNames.get(), part))) {
            return new Choice(two, twoWithNames.get());
        }
        return difficult.stream().anyMatch(BothJacksonsCodec::hasValueClass)
                ? new Choice(three.get(), three.get())
                : new Choice(two, threeLikeTwo.get());
    }

    private static boolean creates(CheckedCodec codec, Class<?> part) {
        return codec.cannotCreate(part, part).isEmpty();
    }

    /** Without its Kotlin module, Jackson 2 can create some Kotlin classes but misses their defaults and Booleans. */
    private boolean lacksKotlin(Class<?> part) {
        return KotlinDetector.isKotlinType(part) && !two.knowsKotlin();
    }

    /** Kotlin appends a hash to the getter of such a property, and Jackson 2 would write it as part of the name. */
    private static boolean hasValueClass(Class<?> part) {
        return Stream.of(part.getMethods()).anyMatch(it -> it.getName().matches("get.+-.+"));
    }

    private CheckedCodec reader(Type event) {
        return choice(event).reader();
    }

    private CheckedCodec writer(Type event) {
        return choice(event).writer();
    }

    @Override
    public byte[] write(Object event) throws IOException {
        return writer(event.getClass()).write(event);
    }

    @Override
    public boolean isDefault() {
        return true;
    }

    @Override
    public Object read(ForeignMessage message, Type type) throws IOException {
        if (!othersUseJackson3
                || !message.isFromExistingQueue()
                || message.hasDefaultJson()
                || !fitsBoth.computeIfAbsent(type, this::fitsBoth)) {
            return read(message.body(), type);
        }
        try {
            return threeForOthers.get().read(message.body(), type);
        } catch (IOException writtenWithJackson2) {
            return read(message.body(), type);
        }
    }

    /** Returns false if annotations, or a Kotlin module that only Jackson 2 has, tie the class to one version. */
    private boolean fitsBoth(Type event) {
        var shape = new EventClass(event);
        return shape.annotationsOnlyFor(2).isEmpty()
                && shape.annotationsOnlyFor(3).isEmpty()
                && (Jackson3Codec.hasKotlin() || shape.parts().stream().noneMatch(KotlinDetector::isKotlinType));
    }

    @Override
    public Object read(byte[] json, Type type) throws IOException {
        Choice choice = choice(type);
        if (choice.reader().equals(two)) {
            return two.read(json, type);
        }
        boolean isWrittenByTwo = choice.writer().equals(two);
        try {
            if (isWrittenByTwo && choice.reader() instanceof Jackson3Codec) {
                return readWithAliases(json, type);
            }
            Object event = choice.reader().read(json, type);
            return event == null || isWrittenByTwo || MessageSource.current().sendsZeros()
                    ? event
                    : orAsWrittenBefore(event, json, type);
        } catch (IOException failure) {
            if (!isWrittenByTwo && !(failure instanceof MisnamedFieldException)) {
                throw failure;
            }
            // Another publisher, or an earlier release, may have used the other version.
            try {
                return (isWrittenByTwo ? three.get() : twoWithNames.get()).read(json, type);
            } catch (IOException alsoUnreadable) {
                throw failure;
            }
        }
    }

    /**
     * Reads the forms of Warren's own writer, and any other message by the names and formats that its class declares.
     * A field with the Kotlin name of a renamed parameter means something else, unless the publisher says that it wrote
     * the parameter so. Sagas and earlier releases do not say it.
     */
    private Object readWithAliases(byte[] json, Type type) throws IOException {
        DeclaredNames declared = declaredNames.computeIfAbsent(type, it -> DeclaredNames.of(threeLikeTwo.get(), it));
        boolean isChecked = MessageSource.current().isChecked();
        var kotlinNames = new HashSet<>(declared.names());
        if (isChecked) {
            kotlinNames.retainAll(MessageSource.current().kotlinNames());
        }
        var readers = byKotlinNames.computeIfAbsent(
                kotlinNames,
                names -> List.of(
                        lazy(() -> Jackson3Codec.after(two, true, names::contains)),
                        lazy(() -> Jackson3Codec.after(two, false, names::contains))));
        var failures = new ArrayList<IOException>();
        for (var reader : readers) {
            try {
                Object event = reader.get().read(json, type);
                if (event == null || isChecked || !declared.areUsedIn(json, event, two)) {
                    return event;
                }
                break;
            } catch (IOException e) {
                failures.add(e);
            }
        }
        try {
            return threeWithoutAliases.get().read(json, type);
        } catch (IOException e) {
            failures.forEach(e::addSuppressed);
            throw e;
        }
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
        } catch (IOException | ChangedValueException notOfAnEarlierRelease) {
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
    public JsonFields writtenFields(Class<?> event, Class<?> type) {
        return writer(event).writtenFields(event, type);
    }

    @Override
    public JsonFields readFields(Class<?> event, Class<?> type) {
        return reader(event).readFields(event, type);
    }

    @Override
    public Optional<String> cannotCreate(Class<?> event, Class<?> type) {
        return reader(event).cannotCreate(event, type);
    }
}
