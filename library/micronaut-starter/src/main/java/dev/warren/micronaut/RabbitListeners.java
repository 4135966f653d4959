package dev.warren.micronaut;

import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.inject.BeanDefinition;
import io.micronaut.inject.ExecutableMethod;
import io.micronaut.rabbitmq.intercept.RabbitMQConsumerAdvice;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the application's {@code @RabbitListener} methods consume only while Warren runs. Micronaut would subscribe them
 * earlier, and discards a message whose listener throws. It is not enough that {@code publish} waits: the waiting
 * transactions could hold every connection, and a failed start would still discard the backlog. Thread-safe.
 */
@Singleton
final class RabbitListeners implements BeanCreatedEventListener<RabbitMQConsumerAdvice> {
    private static final Logger log = LoggerFactory.getLogger(RabbitListeners.class);

    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isStarted;
    private volatile @Nullable RabbitMQConsumerAdvice consumers;

    @Override
    public RabbitMQConsumerAdvice onCreated(BeanCreatedEvent<RabbitMQConsumerAdvice> event) {
        RabbitMQConsumerAdvice created = event.getBean();
        // The application may inject its own subclass by that type.
        if (created.getClass() != RabbitMQConsumerAdvice.class) {
            return created;
        }
        consumers = created;
        return new Deferring(created);
    }

    synchronized void start() {
        isStarted = true;
        waiting.forEach(Runnable::run);
        waiting.clear();
    }

    private synchronized void afterStart(Runnable subscription) {
        if (isStarted) {
            subscription.run();
        } else {
            waiting.add(subscription);
        }
    }

    /** Blocks until the running calls have returned. */
    void stop() {
        RabbitMQConsumerAdvice running = consumers;
        try {
            if (running != null) {
                running.close();
            }
        } catch (Exception e) {
            log.warn(
                    "The @RabbitListener methods did not stop before Warren, so their last events may stay in the outbox",
                    e);
        }
    }

    /** Micronaut has no interface for this bean. Both of its methods are forwarded, so it needs no dependencies. */
    private final class Deferring extends RabbitMQConsumerAdvice {
        private final RabbitMQConsumerAdvice original;

        Deferring(RabbitMQConsumerAdvice original) {
            super(null, null, null, null, null, null, null, List.of());
            this.original = original;
        }

        @Override
        public void process(BeanDefinition<?> bean, ExecutableMethod<?, ?> method) {
            afterStart(() -> original.process(bean, method));
        }

        @Override
        public void close() throws Exception {
            original.close();
        }
    }
}
