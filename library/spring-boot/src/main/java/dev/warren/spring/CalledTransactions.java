package dev.warren.spring;

import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NEVER;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import dev.warren.internal.handlers.CalledMethods;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Reports the transactions that application code asks for to {@link CalledMethods}. Spring ignores their isolation
 * level in a transaction that is already open, and its own check for that would apply to the whole application.
 */
final class CalledTransactions implements BeanPostProcessor, SmartInitializingSingleton {
    private static final Logger log = LoggerFactory.getLogger(CalledTransactions.class);

    private final ListableBeanFactory beans;

    CalledTransactions(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeanProvider(TransactionAspectSupport.class).forEach(CalledTransactions::observe);
    }

    /** A Spring Data repository has its own interceptor, which is no bean. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised proxy) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor.getAdvice() instanceof TransactionAspectSupport interceptor) {
                    observe(interceptor);
                }
            }
        }
        Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean);
        try {
            ReflectionUtils.doWithFields(
                    target.getClass(),
                    field -> observeTemplate(field, target, name),
                    field -> TransactionOperations.class.isAssignableFrom(field.getType()));
        } catch (IllegalStateException e) {
            log.debug(
                    "The fields of the bean {} cannot be read, so its transaction templates are not checked", name, e);
        }
        return bean instanceof TransactionTemplate template && lacksCheck(template) ? checked(template, name) : bean;
    }

    private static void observe(TransactionAspectSupport interceptor) {
        TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
        if (source != null && !(source instanceof CheckedSource)) {
            interceptor.setTransactionAttributeSource(new CheckedSource(source, interceptor));
        }
    }

    private static void observeTemplate(Field field, Object owner, String bean) throws IllegalAccessException {
        ReflectionUtils.makeAccessible(field);
        if (field.get(owner) instanceof TransactionTemplate template && lacksCheck(template)) {
            try {
                field.set(owner, checked(template, bean));
            } catch (IllegalAccessException inRecordOrConstant) {
                checkInPlace(template, bean);
            }
        }
    }

    private static boolean lacksCheck(TransactionTemplate template) {
        return !(template instanceof CheckedTemplate)
                && !(template.getTransactionManager() instanceof CheckedManager)
                && needsCheck(template);
    }

    /** Returns a copy, because an application may cast the template's manager, which is wrapped only as a last resort. */
    private static TransactionTemplate checked(TransactionTemplate template, String bean) {
        PlatformTransactionManager manager = template.getTransactionManager();
        if (manager == null || template.getClass() != TransactionTemplate.class) {
            checkInPlace(template, bean);
            return template;
        }
        return new CheckedTemplate(manager, template, "The TransactionTemplate of " + bean);
    }

    private static void checkInPlace(TransactionTemplate template, String bean) {
        PlatformTransactionManager manager = template.getTransactionManager();
        if (manager != null) {
            template.setTransactionManager(new CheckedManager(manager, "The TransactionTemplate of " + bean));
        }
    }

    private static boolean needsCheck(TransactionDefinition definition) {
        return CalledMethods.isStrict(definition.getIsolationLevel())
                && switch (definition.getPropagationBehavior()) {
                    case PROPAGATION_REQUIRES_NEW, PROPAGATION_NOT_SUPPORTED, PROPAGATION_NEVER -> false;
                    default -> true;
                };
    }

    private static void check(TransactionDefinition definition, String caller, Supplier<@Nullable Object> manager) {
        CalledMethods.requireIsolation(definition.getIsolationLevel(), caller, it -> isCurrent(it, manager.get()));
    }

    /** A manager that does not name its data source, such as one for JTA, is taken to include all of them. */
    @SuppressWarnings("ReferenceEquality") // a pool's proxies need not implement equals
    private static boolean isCurrent(Connection transaction, @Nullable Object manager) {
        if (!(manager instanceof PlatformTransactionManager)) {
            return false;
        }
        var properties = new BeanWrapperImpl(manager);
        Object database =
                properties.isReadableProperty("dataSource") ? properties.getPropertyValue("dataSource") : null;
        Stream<?> resources = database == null
                ? TransactionSynchronizationManager.getResourceMap().values().stream()
                : Stream.ofNullable(TransactionSynchronizationManager.getResource(database));
        return resources.anyMatch(it -> it instanceof ConnectionHolder holder
                && holder.getConnectionHandle() != null
                && holder.getConnection() == transaction);
    }

    /** The interceptor asks its source before each call. */
    private record CheckedSource(TransactionAttributeSource source, TransactionAspectSupport interceptor)
            implements TransactionAttributeSource {
        @Override
        public boolean isCandidateClass(Class<?> type) {
            return source.isCandidateClass(type);
        }

        /** A pointcut asks this, and calls nothing. */
        @Override
        public boolean hasTransactionAttribute(Method method, @Nullable Class<?> type) {
            return source.hasTransactionAttribute(method, type);
        }

        @Override
        public @Nullable TransactionAttribute getTransactionAttribute(Method method, @Nullable Class<?> type) {
            TransactionAttribute attribute = source.getTransactionAttribute(method, type);
            if (attribute != null && needsCheck(attribute)) {
                String name = method.getDeclaringClass().getSimpleName() + "." + method.getName();
                check(attribute, name, () -> manager(attribute, type));
            }
            return attribute;
        }

        private @Nullable Object manager(TransactionAttribute attribute, @Nullable Class<?> type) {
            Method choice = Objects.requireNonNull(ReflectionUtils.findMethod(
                    TransactionAspectSupport.class,
                    "determineTransactionManager",
                    TransactionAttribute.class,
                    Class.class));
            ReflectionUtils.makeAccessible(choice);
            return ReflectionUtils.invokeMethod(choice, interceptor, attribute, type);
        }
    }

    private record CheckedManager(PlatformTransactionManager manager, String caller)
            implements PlatformTransactionManager {
        @Override
        public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
            if (definition != null && needsCheck(definition)) {
                check(definition, caller, () -> manager);
            }
            return manager.getTransaction(definition);
        }

        @Override
        public void commit(TransactionStatus status) {
            manager.commit(status);
        }

        @Override
        public void rollback(TransactionStatus status) {
            manager.rollback(status);
        }
    }

    private static final class CheckedTemplate extends TransactionTemplate {
        private final String caller;

        CheckedTemplate(PlatformTransactionManager manager, TransactionDefinition definition, String caller) {
            super(manager, definition);
            this.caller = caller;
        }

        @Override
        public <T extends @Nullable Object> T execute(TransactionCallback<T> action) {
            if (needsCheck(this)) {
                check(this, caller, this::getTransactionManager);
            }
            return super.execute(action);
        }
    }
}
