package dev.warren.spring;

import dev.warren.Event;
import dev.warren.internal.handlers.Completion;
import dev.warren.internal.handlers.CurrentMessage;
import dev.warren.internal.handlers.Signature;
import dev.warren.internal.handlers.Signature.Parameter;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.NonRetryableException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.reactivestreams.FlowAdapters;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.SmartValidator;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.ValidationAnnotationUtils;

/**
 * Reads a listener's parameters as Spring's messaging annotations declare them.
 *
 * @param type the class of the listener's bean
 */
record ListenerParameters(ConfigurableListableBeanFactory beans, Class<?> type, Method method) {
    private static final String NO_VALIDATOR = "it asks for validation, but the application has no validator bean."
            + " Add spring-boot-starter-validation, or remove @Valid";

    Signature signature() {
        MethodParameter[] declared = new AnnotatedMethod(method).getMethodParameters();
        var parameters = IntStream.range(0, declared.length)
                .mapToObj(i -> parameter(declared[i], resolve(method.getGenericParameterTypes()[i])))
                .toList();
        var reactive = ReactiveAdapterRegistry.getSharedInstance();
        var completion = new Completion(it -> reactive.getAdapter(it) != null, Publishers::of);
        return new Signature(parameters, resolve(method.getGenericReturnType()), completion, Event.class);
    }

    /** Replaces the type variables of a generic base class. */
    private Type resolve(Type declared) {
        return GenericTypeResolver.resolveType(declared, type);
    }

    private Parameter parameter(MethodParameter parameter, Type resolved) {
        Header header = parameter.getParameterAnnotation(Header.class);
        if (header != null) {
            return HeaderArgument.of(beans, parameter, header);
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

    private Parameter validated(Type event, Object[] hints) {
        SmartValidator bean = beans.getBeanProvider(SmartValidator.class).getIfUnique();
        var configurers = ListenerConfigurers.find(beans);
        if (bean == null && configurers.registrars().isEmpty()) {
            throw new IllegalArgumentException(NO_VALIDATOR);
        }
        return new Parameter(event, (received, message) -> {
            var errors = new BeanPropertyBindingResult(received, "event");
            Validator configured = configurers.validator();
            if (bean == null && configured == null) {
                // The configurers may not have run yet when the listener is checked.
                throw new IllegalStateException("The listener cannot be called: " + NO_VALIDATOR);
            }
            // Spring AMQP does not ask whether its validator supports a class, but it gets only existing queues.
            if (configured != null
                    && (CurrentMessage.asSent().isPresent() || configured.supports(received.getClass()))) {
                if (configured instanceof SmartValidator smart) {
                    smart.validate(received, errors, hints);
                } else {
                    configured.validate(received, errors);
                }
            }
            if (bean != null && !errors.hasErrors()) {
                bean.validate(received, errors, hints);
            }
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
