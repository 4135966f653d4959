package dev.warren.spring;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.annotation.RabbitListenerAnnotationBeanPostProcessor;
import org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistrar;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.messaging.converter.GenericMessageConverter;
import org.springframework.messaging.converter.MessageConverter;
import org.springframework.messaging.handler.annotation.support.DefaultMessageHandlerMethodFactory;
import org.springframework.validation.Validator;

/** What the {@link RabbitListenerConfigurer} beans have set. They run only after all beans exist, so ask late. */
record ListenerConfigurers(List<RabbitListenerEndpointRegistrar> registrars) {

    static ListenerConfigurers find(ListableBeanFactory beans) {
        if (beans.getBeanNamesForType(RabbitListenerConfigurer.class).length == 0) {
            return new ListenerConfigurers(List.of());
        }
        return new ListenerConfigurers(beans.getBeanProvider(RabbitListenerAnnotationBeanPostProcessor.class).stream()
                .map(it -> (RabbitListenerEndpointRegistrar)
                        Objects.requireNonNull(new DirectFieldAccessor(it).getPropertyValue("registrar")))
                .toList());
    }

    /** Returns the converter for what Spring AMQP leaves as bytes or text. */
    @Nullable
    MessageConverter converter() {
        for (var registrar : registrars) {
            if (registrar.getMessageHandlerMethodFactory() instanceof DefaultMessageHandlerMethodFactory factory
                    && new DirectFieldAccessor(factory).getPropertyValue("messageConverter")
                            instanceof MessageConverter converter
                    && !(converter instanceof GenericMessageConverter)) {
                return converter;
            }
        }
        return null;
    }

    /** As in Spring AMQP, a factory for handler methods replaces the registrar's validator with its own. */
    @Nullable
    Validator validator() {
        for (var registrar : registrars) {
            Object found =
                    registrar.getMessageHandlerMethodFactory() instanceof DefaultMessageHandlerMethodFactory factory
                            ? new DirectFieldAccessor(factory).getPropertyValue("validator")
                            : registrar.getValidator();
            if (found instanceof Validator validator) {
                return validator;
            }
        }
        return null;
    }
}
