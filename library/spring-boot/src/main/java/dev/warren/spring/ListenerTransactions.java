package dev.warren.spring;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.handlers.ListenerTransaction;
import dev.warren.internal.handlers.ListenerTransaction.Signal;
import dev.warren.messaging.database.Transactions;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.AmqpRejectAndDontRequeueException;
import org.springframework.amqp.ImmediateAcknowledgeAmqpException;
import org.springframework.amqp.ImmediateRequeueAmqpException;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionTemplate;

/** Applies the {@code @Transactional} of each listener to the transaction that marks its event as handled. */
final class ListenerTransactions {

    private final ConfigurableListableBeanFactory beans;
    private final ApplicationTransactions transactions;
    private final Runnable awaitStart;
    /** Listeners with equal attributes get the same object, so that they can share a batch. */
    private final Map<List<?>, Transactions> byAttributes = new HashMap<>();

    ListenerTransactions(
            ConfigurableListableBeanFactory beans, ApplicationTransactions transactions, Runnable awaitStart) {
        this.beans = beans;
        this.transactions = transactions;
        this.awaitStart = awaitStart;
    }

    /** Returns the attribute of Spring's or Jakarta's annotation on the method or its class. */
    static @Nullable TransactionAttribute attribute(
            ConfigurableListableBeanFactory beans, Class<?> type, Method method) {
        var source = new AnnotationTransactionAttributeSource(false);
        source.setEmbeddedValueResolver(beans::resolveEmbeddedValue);
        return source.getTransactionAttribute(method, type);
    }

    /** @throws IllegalArgumentException if the transaction manager cannot do what the annotation asks */
    ListenerTransaction of(ListenerMethod listener) {
        var attribute = attribute(beans, listener.type(), listener.method());
        if (attribute == null || !listener.options().transactional()) {
            return usual();
        }
        if (!(new Managers().of(attribute, listener.type()) instanceof PlatformTransactionManager manager)
                || !transactions.isOnDatabase(manager)) {
            throw ListenerTransaction.onAnotherDatabase();
        }
        var outer = new EventTemplate(manager, attribute);
        boolean isUsual = transactions.isManager(manager)
                && attribute.getIsolationLevel() == TransactionDefinition.ISOLATION_DEFAULT
                && attribute.getTimeout() == TransactionDefinition.TIMEOUT_DEFAULT
                && attribute.getLabels().isEmpty();
        if (!isUsual || attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NESTED) {
            rehearse(outer, new TransactionTemplate(manager, attribute));
        }
        Transactions own = byAttributes.computeIfAbsent(
                List.of(manager, outer.toString(), List.copyOf(attribute.getLabels())), key -> events -> {
                    awaitStart.run();
                    transactions.handle(outer, events);
                });
        return new ListenerTransaction(
                isUsual ? Optional.empty() : Optional.of(own),
                attribute.getIsolationLevel(),
                attribute.isReadOnly(),
                failure -> hasNoRollbackRule(attribute, failure),
                transactions::flush,
                ListenerTransactions::signal);
    }

    /** Under Spring AMQP, a listener without a transaction keeps what it did before it acknowledged a message. */
    private ListenerTransaction usual() {
        return new ListenerTransaction(
                Optional.empty(),
                TransactionDefinition.ISOLATION_DEFAULT,
                false,
                failure -> signal(failure) == Signal.ACKNOWLEDGE && transactions.canCommit(),
                transactions::flush,
                ListenerTransactions::signal);
    }

    /** As in Spring AMQP, the outermost of these exceptions among the causes decides. */
    private static Signal signal(Throwable failure) {
        for (Throwable cause : Failures.causes(failure)) {
            if (cause instanceof ImmediateAcknowledgeAmqpException) {
                return Signal.ACKNOWLEDGE;
            } else if (cause instanceof AmqpRejectAndDontRequeueException) {
                return Signal.REJECT;
            } else if (cause instanceof ImmediateRequeueAmqpException) {
                break;
            }
        }
        return Signal.RETRY;
    }

    private void rehearse(TransactionTemplate outer, TransactionTemplate listener) {
        Integer level;
        try {
            level = outer.execute(event -> listener.execute(
                    call -> transactions.inCurrent("read the isolation level", Connection::getTransactionIsolation)));
        } catch (TransactionException e) {
            throw new IllegalArgumentException(
                    "its transaction manager cannot apply %s to the event's transaction (%s). Remove that attribute, or set transactional = false"
                            .formatted(listener, Failures.describe(e)),
                    e);
        }
        int wanted = outer.getIsolationLevel();
        if (wanted != TransactionDefinition.ISOLATION_DEFAULT && Objects.requireNonNull(level) < wanted) {
            throw new IllegalArgumentException(
                    "its transaction manager ignores the isolation in %s. Set it on the pool instead"
                            .formatted(listener));
        }
    }

    /** Spring also commits after a checked exception without a rule. A listener does not. */
    private static boolean hasNoRollbackRule(TransactionAttribute attribute, Throwable failure) {
        return !attribute.rollbackOn(failure)
                && attribute instanceof RuleBasedTransactionAttribute rules
                && rules.getRollbackRules().stream()
                        .anyMatch(it -> it instanceof NoRollbackRuleAttribute && it.getDepth(failure) >= 0);
    }

    /** Chooses a transaction manager as the listener's own advice will. */
    private final class Managers extends TransactionInterceptor {
        @Nullable
        TransactionManager of(TransactionAttribute attribute, Class<?> type) {
            setBeanFactory(beans);
            beans.getBeanProvider(TransactionManagementConfigurer.class)
                    .ifUnique(it -> setTransactionManager(it.annotationDrivenTransactionManager()));
            try {
                return determineTransactionManager(attribute, type);
            } catch (BeansException e) {
                throw new IllegalArgumentException("its transaction manager was not found: " + e.getMessage(), e);
            }
        }
    }

    /** The listener's attributes for a new read-write transaction. A custom manager finds the labels here. */
    private static final class EventTemplate extends TransactionTemplate implements TransactionAttribute {
        private final TransactionAttribute declared;

        EventTemplate(PlatformTransactionManager manager, TransactionAttribute declared) {
            super(manager, declared);
            this.declared = declared;
            setPropagationBehavior(PROPAGATION_REQUIRED);
            setReadOnly(false);
        }

        @Override
        public @Nullable String getQualifier() {
            return declared.getQualifier();
        }

        @Override
        public Collection<String> getLabels() {
            return declared.getLabels();
        }

        @Override
        public boolean rollbackOn(Throwable failure) {
            return true;
        }
    }
}
