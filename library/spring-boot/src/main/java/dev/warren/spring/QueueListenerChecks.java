package dev.warren.spring;

import dev.warren.messaging.ConsumeInterceptor;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;

/** Refuses a listener with {@code queues} that would silently behave differently than under Spring AMQP. */
final class QueueListenerChecks {
    private static final Logger log = LoggerFactory.getLogger(QueueListenerChecks.class);

    private QueueListenerChecks() {}

    /** @throws IllegalArgumentException if calls that had a persistence context each would share one */
    static void checkPersistenceContext(ListenerMethod listener) {
        if (!listener.hasQueues() || !listener.options().transactional() || !usesJpa(listener.beans())) {
            return;
        }
        var declared = ListenerTransactions.attribute(listener.beans(), listener.type(), listener.method());
        if (declared == null || declared.getPropagationBehavior() == TransactionDefinition.PROPAGATION_SUPPORTS) {
            throw new IllegalArgumentException("it has queues and declares no transaction, but its calls would share"
                    + " one JPA persistence context, which also stores unsaved changes to entities. Set"
                    + " transactional = false to keep the behaviour of Spring AMQP, or add @Transactional with the"
                    + " default propagation");
        }
    }

    private static boolean usesJpa(ListableBeanFactory beans) {
        return FailedCall.HAS_JPA
                && beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique()
                        instanceof JpaTransactionManager;
    }

    /** Checks every factory, because a moved listener does not name the one that it used. */
    static void checkContainerFactories(ListableBeanFactory beans) {
        for (String name : beans.getBeanNamesForType(AbstractRabbitListenerContainerFactory.class)) {
            if (!processesMessages(beans.getBean(name, AbstractRabbitListenerContainerFactory.class))) {
                continue;
            }
            String problem = ("The container factory %s has afterReceivePostProcessors or an adviceChain, which do not"
                            + " run for a @WarrenListener with queues")
                    .formatted(name);
            if (beans.getBeanNamesForType(ConsumeInterceptor.class).length == 0) {
                throw new IllegalStateException(problem + ". Do their work in a ConsumeInterceptor bean. With such a"
                        + " bean, the factory can keep them for the remaining @RabbitListener methods");
            }
            log.warn("{}. Check that a ConsumeInterceptor does their work", problem);
        }
    }

    private static boolean processesMessages(AbstractRabbitListenerContainerFactory<?> factory) {
        // The factory has no getter for them.
        Object processors = new DirectFieldAccessor(factory).getPropertyValue("afterReceivePostProcessors");
        Object[] advice = factory.getAdviceChain();
        return (processors instanceof Object[] all && all.length > 0)
                || (advice != null && !Arrays.stream(advice).allMatch(QueueListenerChecks::isRetry));
    }

    /** Warren has its own retries. Spring Boot 3 takes these classes from Spring Retry, and 4 from Spring AMQP. */
    private static boolean isRetry(Object advice) {
        return advice.getClass().getName().matches("org\\.springframework\\..*RetryOperationsInterceptor");
    }
}
