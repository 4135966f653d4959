package dev.warren.spring;

import dev.warren.Event;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.handlers.Completion;
import dev.warren.messaging.handlers.CurrentMessage;
import dev.warren.messaging.handlers.Signature;
import dev.warren.messaging.handlers.Signature.Parameter;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.messaging.handler.annotation.ValueConstants;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.SmartValidator;
import org.springframework.validation.annotation.ValidationAnnotationUtils;

/**
 * Reads a listener's parameters as Spring's messaging annotations declare them.
 *
 * @param type the class of the listener's bean
 */
record ListenerParameters(ConfigurableListableBeanFactory beans, String name, Class<?> type, Method method) {
    private static final Logger log = LoggerFactory.getLogger(ListenerParameters.class);

    Signature signature() {
        MethodParameter[] declared = new AnnotatedMethod(method).getMethodParameters();
        var parameters = IntStream.range(0, declared.length)
                .mapToObj(i -> parameter(declared[i], resolve(method.getGenericParameterTypes()[i])))
                .toList();
        var reactive = ReactiveAdapterRegistry.getSharedInstance();
        var completion = new Completion(it -> reactive.getAdapter(it) != null, Publishers::of);
        return new Signature(name, parameters, resolve(method.getGenericReturnType()), completion, Event.class);
    }

    /** Replaces the type variables of a generic base class. */
    private Type resolve(Type declared) {
        return GenericTypeResolver.resolveType(declared, type);
    }

    private Parameter parameter(MethodParameter parameter, Type resolved) {
        Header header = parameter.getParameterAnnotation(Header.class);
        if (header != null) {
            return header(parameter, header);
        }
        if (parameter.hasParameterAnnotation(Headers.class) || resolved == MessageHeaders.class) {
            return new Parameter(null, (event, message) -> new MessageHeaders(headers(message.get())));
        }
        if (parameter.getParameterType() == Message.class) {
            return new Parameter(
                    ResolvableType.forType(resolved).getGeneric(0).getType(),
                    (event, message) -> new GenericMessage<>(event, headers(message.get())));
        }
        Payload payload = parameter.getParameterAnnotation(Payload.class);
        if (payload != null && !payload.expression().isEmpty()) {
            throw new IllegalArgumentException("@Payload cannot have an expression. Take the whole event");
        }
        return Stream.of(parameter.getParameterAnnotations())
                .flatMap(it -> Stream.<Object[]>ofNullable(ValidationAnnotationUtils.determineValidationHints(it)))
                .findFirst()
                .map(hints -> validated(resolved, hints))
                .orElseGet(() -> Parameter.of(resolved));
    }

    private static Map<String, Object> headers(MessageMetadata message) {
        return CurrentMessage.asSent().map(SentHeaders::of).orElseGet(() -> new HashMap<>(message.headers()));
    }

    private Parameter header(MethodParameter parameter, Header header) {
        parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
        String key = header.name().isEmpty() ? parameter.getParameterName() : beans.resolveEmbeddedValue(header.name());
        if (key == null) {
            throw new IllegalArgumentException("@Header needs a name, or the compiler flag -parameters");
        }
        String fallback = header.defaultValue().equals(ValueConstants.DEFAULT_NONE)
                ? null
                : beans.resolveEmbeddedValue(header.defaultValue());
        return Parameter.header(key, value -> {
            Object sent = CurrentMessage.asSent()
                    .map(it -> SentHeaders.of(it).get(key))
                    .orElse(value);
            Object given = sent == null ? fallback : sent;
            if (given == null && header.required() && !parameter.isOptional()) {
                throw new IllegalArgumentException("missing");
            }
            return convert(given, parameter);
        });
    }

    private static @Nullable Object convert(@Nullable Object value, MethodParameter parameter) {
        if (value == null || value instanceof String) {
            return convertText((String) value, parameter);
        }
        if (parameter.nestedIfOptional().getNestedParameterType().isInstance(value)) {
            return parameter.getParameterType() == Optional.class ? Optional.of(value) : value;
        }
        return value instanceof byte[] bytes
                ? convertText(new String(bytes, StandardCharsets.UTF_8), parameter)
                : ApplicationConversionService.getSharedInstance()
                        .convert(value, TypeDescriptor.forObject(value), new TypeDescriptor(parameter));
    }

    private static @Nullable Object convertText(@Nullable String text, MethodParameter parameter) {
        return text == null && parameter.getParameterType() == Optional.class
                ? Optional.empty()
                : ApplicationConversionService.getSharedInstance()
                        .convert(text, TypeDescriptor.valueOf(String.class), new TypeDescriptor(parameter));
    }

    private Parameter validated(Type event, Object[] hints) {
        SmartValidator validator = beans.getBeanProvider(SmartValidator.class).getIfUnique();
        if (validator == null) {
            log.warn(
                    "{} asks for validation, but the application has no validator. Add spring-boot-starter-validation",
                    name);
            return Parameter.of(event);
        }
        return new Parameter(event, (received, message) -> {
            var errors = new BeanPropertyBindingResult(received, "event");
            validator.validate(received, errors, hints);
            if (errors.hasErrors()) {
                // The codes name the constraint and the field, but not the value, which may be personal.
                throw new NonRetryableException("The event is invalid: "
                        + errors.getAllErrors().stream()
                                .map(it -> Objects.requireNonNull(it.getCodes())[0])
                                .sorted()
                                .toList());
            }
            return received;
        });
    }

    /** Loaded only if the application has a reactive library. */
    private static final class Publishers {
        static Flow.Publisher<?> of(Object result) {
            var adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass());
            return FlowAdapters.toFlowPublisher(Objects.requireNonNull(adapter).toPublisher(result));
        }
    }
}
