package dev.warren.micronaut;

import dev.warren.internal.listener.Completion;
import dev.warren.internal.listener.Signature;
import dev.warren.internal.listener.Signature.Parameter;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.core.type.Argument;
import io.micronaut.inject.ExecutableMethod;
import io.micronaut.messaging.annotation.MessageHeader;
import io.micronaut.messaging.annotation.MessageHeaders;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import org.reactivestreams.Publisher;

/** Reads a listener's parameters as Micronaut's messaging annotations declare them. */
record ListenerParameters(ConversionService conversions, String name, ExecutableMethod<?, ?> method) {

    Signature signature() {
        var completion = new Completion(
                Publishers::isConvertibleToPublisher,
                result -> FlowAdapters.toFlowPublisher(
                        (Publisher<?>) Publishers.convertPublisher(conversions, result, Publisher.class)));
        return new Signature(
                name,
                Stream.of(method.getArguments()).map(this::parameter).toList(),
                typeOf(method.getReturnType().asArgument()),
                completion);
    }

    private static Type typeOf(Argument<?> argument) {
        return argument.getTypeParameters().length == 0 ? argument.getType() : new Generic(argument);
    }

    /** Micronaut's own parameterized type consists of arguments, not of classes, so Jackson cannot use it. */
    private record Generic(Argument<?> argument) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return Stream.of(argument.getTypeParameters())
                    .map(ListenerParameters::typeOf)
                    .toArray(Type[]::new);
        }

        @Override
        public Type getRawType() {
            return argument.getType();
        }

        @Override
        public @Nullable Type getOwnerType() {
            return argument.getType().getDeclaringClass();
        }
    }

    private Parameter parameter(Argument<?> argument) {
        var annotations = argument.getAnnotationMetadata();
        if (!annotations.hasAnnotation(MessageHeader.class) && !annotations.hasAnnotation(MessageHeaders.class)) {
            return Parameter.of(typeOf(argument));
        }
        var header = annotations.getAnnotationValuesByType(MessageHeader.class).stream()
                .findFirst();
        String key =
                header.flatMap(it -> it.stringValue("name").or(it::stringValue)).orElse(argument.getName());
        return Parameter.header(key, value -> {
            String text = value == null
                    ? annotations.stringValue(Bindable.class, "defaultValue").orElse(null)
                    : value;
            if (text != null) {
                return conversions.convertRequired(text, argument);
            }
            if (!argument.isOptional() && !argument.isNullable()) {
                throw new IllegalArgumentException("missing");
            }
            return argument.isOptional() ? Optional.empty() : null;
        });
    }
}
