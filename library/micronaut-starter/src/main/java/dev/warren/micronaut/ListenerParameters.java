package dev.warren.micronaut;

import dev.warren.Event;
import dev.warren.internal.handlers.Completion;
import dev.warren.internal.handlers.Signature;
import dev.warren.internal.handlers.Signature.Parameter;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.core.type.Argument;
import io.micronaut.core.type.GenericPlaceholder;
import io.micronaut.inject.BeanDefinition;
import io.micronaut.inject.ExecutableMethod;
import io.micronaut.messaging.annotation.MessageHeader;
import io.micronaut.messaging.annotation.MessageHeaders;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import org.reactivestreams.Publisher;

/** Reads a listener's parameters as Micronaut's messaging annotations declare them. */
record ListenerParameters(ConversionService conversions, BeanDefinition<?> bean, ExecutableMethod<?, ?> method) {

    Signature signature() {
        var completion = new Completion(
                Publishers::isConvertibleToPublisher,
                result -> FlowAdapters.toFlowPublisher(
                        (Publisher<?>) Publishers.convertPublisher(conversions, result, Publisher.class)));
        return new Signature(
                Stream.of(method.getArguments()).map(this::parameter).toList(),
                typeOf(method.getReturnType().asArgument()),
                completion,
                Event.class);
    }

    private Type typeOf(Argument<?> declared) {
        Argument<?> argument = declared instanceof GenericPlaceholder<?> variable ? resolve(variable) : declared;
        var arguments =
                Stream.of(argument.getTypeParameters()).map(this::typeOf).toList();
        return arguments.isEmpty() ? argument.getType() : new Generic(argument.getType(), arguments);
    }

    /** Micronaut does not always replace the type variable of a generic base class. */
    private Argument<?> resolve(GenericPlaceholder<?> variable) {
        return bean.getTypeArguments(method.getTargetMethod().getDeclaringClass()).stream()
                .filter(it -> it.getName().equals(variable.getVariableName())
                        && variable.getType().isAssignableFrom(it.getType())
                        && !variable.getType().equals(it.getType()))
                .findFirst()
                .orElse(variable);
    }

    /** Micronaut's own parameterized type consists of arguments, not of classes, so Jackson cannot use it. */
    private record Generic(Class<?> raw, List<Type> arguments) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public Type getRawType() {
            return raw;
        }

        @Override
        public @Nullable Type getOwnerType() {
            return raw.getDeclaringClass();
        }
    }

    private Parameter parameter(Argument<?> argument) {
        var annotations = argument.getAnnotationMetadata();
        if (annotations.hasAnnotation("jakarta.validation.Valid")
                && !method.hasStereotype("io.micronaut.validation.Validated")) {
            throw new IllegalArgumentException("it asks for validation, which is not compiled in. Add"
                    + " micronaut-validation and its annotation processor, or remove @Valid");
        }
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
