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

/** Finds the converter that a {@link RabbitListenerConfigurer} sets for what Spring AMQP leaves as bytes or text. */
record PayloadConverter(List<RabbitListenerEndpointRegistrar> registrars) {

    static PayloadConverter find(ListableBeanFactory beans) {
        if (beans.getBeanNamesForType(RabbitListenerConfigurer.class).length == 0) {
            return new PayloadConverter(List.of());
        }
        return new PayloadConverter(beans.getBeanProvider(RabbitListenerAnnotationBeanPostProcessor.class).stream()
                .map(it -> (RabbitListenerEndpointRegistrar)
                        Objects.requireNonNull(new DirectFieldAccessor(it).getPropertyValue("registrar")))
                .toList());
    }

    /** The configurers run only after all beans exist. */
    @Nullable
    MessageConverter current() {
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
}
