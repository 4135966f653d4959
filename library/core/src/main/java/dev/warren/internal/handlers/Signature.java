package dev.warren.internal.handlers;

import dev.warren.internal.codec.EventTypes;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.NonRetryableException;
import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parameters and the result of a listener method. Immutable. */
public final class Signature {
    private static final String CONTINUATION = "kotlin.coroutines.Continuation";

    /**
     * One parameter of the method.
     *
     * @param payload the type that it takes from the message's body, or null
     */
    public record Parameter(
            @Nullable Type payload, BiFunction<Object, Supplier<MessageMetadata>, @Nullable Object> value) {

        /** A parameter without an annotation. */
        public static Parameter of(Type type) {
            return type.equals(MessageMetadata.class)
                    ? new Parameter(null, (event, message) -> message.get())
                    : new Parameter(type, (event, message) -> event);
        }

        /** @param convert also receives null for a missing header, and throws if there is no value for it */
        public static Parameter header(String name, Function<@Nullable String, @Nullable Object> convert) {
            if (name.startsWith("amqp_")) {
                throw new IllegalArgumentException(
                        "%s is not a header of the application. Take a MessageMetadata parameter instead"
                                .formatted(name));
            }
            return new Parameter(null, (event, message) -> {
                try {
                    return convert.apply(message.get().headers().get(name));
                } catch (RuntimeException e) {
                    // The text of the cause may quote the value, which may be personal.
                    throw new NonRetryableException("The header %s is missing or has the wrong type".formatted(name));
                }
            });
        }
    }

    private final List<Parameter> parameters;
    private final Type event;
    private final boolean suspends;
    private final boolean returnsValue;
    private final Completion completion;
    private final Class<? extends Annotation> eventAnnotation;

    /**
     * @param result the method's return type
     * @throws IllegalArgumentException if a listener cannot have this signature
     */
    public Signature(
            List<Parameter> parameters,
            Type result,
            Completion completion,
            Class<? extends Annotation> eventAnnotation) {
        this.eventAnnotation = eventAnnotation;
        Type last = parameters.isEmpty() ? null : parameters.getLast().payload();
        suspends = last != null && raw(last).getName().equals(CONTINUATION);
        this.parameters = List.copyOf(parameters.subList(0, parameters.size() - (suspends ? 1 : 0)));
        this.completion = completion;
        List<Type> payloads = this.parameters.stream()
                .flatMap(it -> Stream.ofNullable(it.payload()))
                .toList();
        payloads.forEach(it -> requireSupported(raw(it)));
        if (payloads.size() != 1) {
            throw new IllegalArgumentException(
                    "it must take one event, and otherwise only MessageMetadata and headers");
        }
        event = payloads.getFirst();
        if (suspends) {
            requireCoroutines();
        }
        returnsValue = checkResult(suspends && last != null ? last : result, suspends);
    }

    private void requireSupported(Class<?> type) {
        String remedy = switch (type.getName()) {
            case "com.rabbitmq.client.Channel", "io.micronaut.rabbitmq.bind.RabbitAcknowledgement" ->
                "Warren acknowledges the message after the commit; throw an exception to reject it";
            case "org.springframework.amqp.core.Message", "com.rabbitmq.client.BasicProperties", "[B" ->
                "Take the event and a MessageMetadata instead";
            default ->
                Collection.class.isAssignableFrom(type)
                                && !type.isAnnotationPresent(eventAnnotation)
                                && type.isInterface()
                        ? "Take one event, and set batchSize to handle several in one transaction"
                        : null;
        };
        if (remedy != null) {
            throw new IllegalArgumentException("it cannot take a %s. %s".formatted(type.getTypeName(), remedy));
        }
    }

    private static void requireCoroutines() {
        try {
            Class.forName("kotlinx.coroutines.BuildersKt", false, Signature.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("a suspend function needs kotlinx-coroutines-core. Add it", e);
        }
    }

    /**
     * @param wraps whether the type is the continuation that receives the result
     * @return whether the result has a value
     */
    private boolean checkResult(Type result, boolean wraps) {
        Class<?> type = raw(result);
        if (wraps || completion.awaits(type)) {
            return result instanceof ParameterizedType generic
                    && generic.getActualTypeArguments().length == 1
                    && checkResult(generic.getActualTypeArguments()[0], false);
        } else if (Completion.isUnfinishedWork(type)) {
            throw new IllegalArgumentException(
                    ("Warren cannot wait for the %s that it returns, so the event would count as"
                                    + " handled before the work is done. Wait for it in the method")
                            .formatted(type.getName()));
        } else if (holdsOtherEvent(result)) {
            throw new IllegalArgumentException(
                    "the %s that it returns would not be sent. Publish it with WarrenTemplate, and return void"
                            .formatted(type.getSimpleName()));
        }
        return !List.of("void", "java.lang.Void", "kotlin.Unit", "java.lang.Object")
                .contains(type.getName());
    }

    /** @throws IllegalArgumentException if the method returns what a {@code @RabbitListener} would send as a reply */
    public void requireNoReply() {
        if (returnsValue) {
            throw new IllegalArgumentException(
                    "it consumes an existing queue, but its result would not be sent as a reply."
                            + " Return void, or keep @RabbitListener until the callers use Warren's requests");
        }
    }

    private boolean holdsOtherEvent(Type result) {
        Class<?> type = raw(result);
        if (type.isAnnotationPresent(eventAnnotation)) {
            return !type.isAssignableFrom(raw(event));
        }
        return type.isArray()
                ? holdsOtherEvent(type.componentType())
                : result instanceof ParameterizedType generic
                        && Stream.of(generic.getActualTypeArguments()).anyMatch(this::holdsOtherEvent);
    }

    private static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> raw(generic.getRawType());
            case WildcardType wildcard ->
                raw(wildcard.getLowerBounds().length > 0 ? wildcard.getLowerBounds()[0] : wildcard.getUpperBounds()[0]);
            default -> Object.class;
        };
    }

    /** Returns the event class, or those that a sealed type permits. */
    public List<Class<?>> events() {
        return EventTypes.of(raw(event), type -> type.isAnnotationPresent(eventAnnotation));
    }

    /** Returns the event's type if its type arguments determine how it is read. */
    public Optional<ParameterizedType> genericEvent() {
        return event instanceof ParameterizedType generic
                        && events().equals(List.of(raw(event)))
                        && Stream.of(generic.getActualTypeArguments()).anyMatch(it -> raw(it) != Object.class)
                ? Optional.of(generic)
                : Optional.empty();
    }

    void call(ListenerDeclaration.Invoker invoker, Object received, Supplier<MessageMetadata> message)
            throws Exception {
        var arguments = new @Nullable Object[parameters.size() + (suspends ? 1 : 0)];
        for (int i = 0; i < parameters.size(); i++) {
            arguments[i] = parameters.get(i).value().apply(received, message);
        }
        completion.await(suspends ? Coroutines.call(invoker, arguments) : invoker.invoke(arguments));
    }
}
