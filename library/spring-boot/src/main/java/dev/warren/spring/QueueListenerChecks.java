package dev.warren.spring;

import dev.warren.internal.handlers.ListenerTransaction;
import dev.warren.messaging.ConsumeInterceptor;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.amqp.support.postprocessor.AbstractDecompressingPostProcessor;
import org.springframework.amqp.support.postprocessor.DelegatingDecompressingPostProcessor;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.TransactionDefinition;

/** Refuses a listener with {@code queues} that would silently behave differently than under Spring AMQP. */
final class QueueListenerChecks {
    private static final Logger log = LoggerFactory.getLogger(QueueListenerChecks.class);
    private static final String CHANGED_BODIES = "Keep @RabbitListener for a queue whose messages are compressed,"
            + " batched or encrypted, or have the publisher send them plain: a ConsumeInterceptor cannot change a body";

    private QueueListenerChecks() {}

    /** @throws IllegalArgumentException if calls that had a transaction each would share one */
    static void checkTransaction(ListenerMethod listener) {
        if (!listener.hasQueues() || !listener.options().transactional()) {
            return;
        }
        var declared = ListenerTransactions.attribute(listener.beans(), listener.type(), listener.method());
        if (declared == null || declared.getPropagationBehavior() == TransactionDefinition.PROPAGATION_SUPPORTS) {
            throw ListenerTransaction.notChosen();
        }
    }

    /** Checks every factory, because a moved listener does not name the one that it used. */
    static void checkContainerFactories(ListableBeanFactory beans) {
        boolean hasInterceptor = beans.getBeanNamesForType(ConsumeInterceptor.class).length > 0;
        for (String name : beans.getBeanNamesForType(AbstractRabbitListenerContainerFactory.class)) {
            checkFactory(name, beans.getBean(name, AbstractRabbitListenerContainerFactory.class), hasInterceptor);
        }
    }

    private static void checkFactory(
            String name, AbstractRabbitListenerContainerFactory<?> factory, boolean hasInterceptor) {
        // The factory has no getters for these.
        var fields = new DirectFieldAccessor(factory);
        List<Object> processors = fields.getPropertyValue("afterReceivePostProcessors") instanceof Object[] all
                ? List.of(all)
                : List.of();
        if (processors.stream().anyMatch(QueueListenerChecks::decompresses)) {
            log.warn("The container factory {} decompresses messages, but Warren does not. {}", name, CHANGED_BODIES);
        }
        Object[] advice = factory.getAdviceChain();
        boolean hasOwnWork = fields.getPropertyValue("containerCustomizer") != null
                || !processors.stream().allMatch(QueueListenerChecks::decompresses)
                || (advice != null && !Arrays.stream(advice).allMatch(QueueListenerChecks::isRetry));
        if (hasOwnWork && !hasInterceptor) {
            throw new IllegalStateException(
                    ("The container factory %s has afterReceivePostProcessors, an adviceChain or a ContainerCustomizer,"
                                    + " which do not run for a @WarrenListener with queues. Do their work in a"
                                    + " ConsumeInterceptor bean, such as (message, next) -> next.proceed() if there is none"
                                    + " to do. The factory can then keep them for the remaining @RabbitListener methods. %s")
                            .formatted(name, CHANGED_BODIES));
        }
    }

    private static boolean decompresses(Object processor) {
        return processor instanceof AbstractDecompressingPostProcessor
                || processor instanceof DelegatingDecompressingPostProcessor;
    }

    /** Warren has its own retries. Spring Boot 3 takes these classes from Spring Retry, and 4 from Spring AMQP. */
    private static boolean isRetry(Object advice) {
        return advice.getClass().getName().matches("org\\.springframework\\..*RetryOperationsInterceptor");
    }
}
