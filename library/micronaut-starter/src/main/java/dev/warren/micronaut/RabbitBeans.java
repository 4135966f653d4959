package dev.warren.micronaut;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.Routes;
import io.micronaut.context.BeanContext;
import io.micronaut.context.exceptions.BeanContextException;
import io.micronaut.core.type.Argument;
import io.micronaut.rabbitmq.connect.ChannelInitializer;
import io.micronaut.rabbitmq.connect.ChannelPool;
import io.micronaut.rabbitmq.serdes.RabbitMessageSerDes;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The application's beans for Micronaut RabbitMQ on which its existing queues and exchanges depend. */
record RabbitBeans(BeanContext beans, Routes routes) {
    private static final Logger log = LoggerFactory.getLogger(RabbitBeans.class);

    private boolean usesExisting() {
        return !routes.sources().isEmpty() || !routes.destinations().isEmpty();
    }

    /** @param events the classes that Warren would convert as JSON */
    @SuppressWarnings("unchecked") // Micronaut asks each serializer about every class too
    void refuseSerializers(List<Class<?>> events) {
        for (Class<?> event : events) {
            for (RabbitMessageSerDes<Object> serializer : beans.getBeansOfType(RabbitMessageSerDes.class)) {
                Class<?> type = serializer.getClass();
                if (!type.getPackageName().equals(RabbitMessageSerDes.class.getPackageName())
                        && serializer.supports(Argument.of((Class<Object>) event))) {
                    throw new IllegalStateException(
                            ("Warren would convert %s as JSON, and not with %s. Pass an EventCodec to codec(…) in a"
                                            + " WarrenCustomizer, or keep @RabbitListener and @RabbitClient for that class."
                                            + " If JSON is right, let supports(…) return false for it")
                                    .formatted(event.getName(), type.getName()));
                }
            }
        }
    }

    /** Micronaut runs a {@link ChannelInitializer} when it creates a pool, which only its listeners and clients need. */
    void declareTopology() {
        if (usesExisting() && beans.containsBean(ChannelInitializer.class)) {
            try {
                var unused = beans.getBeansOfType(ChannelPool.class);
            } catch (BeanContextException e) {
                log.warn(
                        "The application's ChannelInitializer has not run: {}. If its queues or exchanges do not exist"
                                + " yet, restart the application when the broker is available",
                        Failures.describe(Failures.deepest(e)));
            }
        }
    }
}
