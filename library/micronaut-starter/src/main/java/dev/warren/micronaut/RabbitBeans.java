package dev.warren.micronaut;

import dev.warren.messaging.Routes;
import dev.warren.messaging.database.Failures;
import io.micronaut.context.BeanContext;
import io.micronaut.context.exceptions.BeanContextException;
import io.micronaut.inject.BeanDefinition;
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

    void warnOfSerializers() {
        List<String> own = beans.getBeanDefinitions(RabbitMessageSerDes.class).stream()
                .map(BeanDefinition::getBeanType)
                .filter(it -> !it.getPackageName().equals(RabbitMessageSerDes.class.getPackageName()))
                .map(Class::getName)
                .toList();
        if (usesExisting() && !own.isEmpty()) {
            log.warn(
                    "Warren converts messages as JSON, and does not use {}. Keep @RabbitListener and @RabbitClient for"
                            + " the classes that need it, or pass an EventCodec to codec(…) in a WarrenCustomizer",
                    String.join(" and ", own));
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
                        Failures.inWords(Failures.deepest(e)));
            }
        }
    }
}
