package dev.warren.spring;

import dev.warren.Event;
import dev.warren.internal.handlers.ListenerAttributes;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.handlers.ListenerTransaction;
import dev.warren.internal.handlers.Signature;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodIntrospector.MetadataLookup;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/**
 * A bean method with {@link WarrenListener}, and how it becomes a handler.
 *
 * @param type the class of the bean, whose annotations apply to its methods
 */
record ListenerMethod(
        ConfigurableListableBeanFactory beans, String bean, Class<?> type, Method method, WarrenListener options) {

    /** The first Spring event of each class searches the beans again, in its publisher's transaction. */
    private static final Map<Class<?>, Map<Method, WarrenListener>> DECLARED = new ConcurrentReferenceHashMap<>();

    static List<ListenerMethod> findAll(ConfigurableListableBeanFactory beans) {
        var listeners = new ArrayList<ListenerMethod>();
        for (String bean : beans.getBeanNamesForType(Object.class, true, false)) {
            boolean hasScopedProxy = beans.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(bean));
            Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
            if (type != null && !hasScopedProxy) {
                declaredIn(type)
                        .forEach((method, options) ->
                                listeners.add(new ListenerMethod(beans, bean, type, method, options)));
            }
        }
        return listeners;
    }

    static Map<Method, WarrenListener> declaredIn(Class<?> type) {
        MetadataLookup<WarrenListener> annotation =
                method -> AnnotatedElementUtils.findMergedAnnotation(method, WarrenListener.class);
        return DECLARED.computeIfAbsent(type, it -> MethodIntrospector.selectMethods(it, annotation));
    }

    /** Returns {@code bean.method}, from which the names of some handlers are derived. */
    String name() {
        return (ScopedProxyUtils.isScopedTarget(bean) ? ScopedProxyUtils.getOriginalBeanName(bean) : bean) + "."
                + method.getName();
    }

    Signature signature() {
        return checked(() -> new ListenerParameters(beans, type, method).signature());
    }

    /** @throws IllegalStateException if the declaration cannot be honoured */
    ListenerDeclaration listener(Function<ListenerMethod, ListenerTransaction> transaction) {
        return checked(() -> {
            var advice = new ListenerAdvice(this);
            advice.checkAnnotations();
            QueueListenerChecks.checkTransaction(this);
            return new ListenerDeclaration(
                    name(), signature(), attributes(), transaction.apply(this), new Receiving(beans, invoker(advice)));
        });
    }

    private <T> T checked(Supplier<T> part) {
        try {
            return part.get();
        } catch (IllegalArgumentException e) {
            throw ListenerDeclaration.invalid(
                    "%s (%s.%s)".formatted(name(), type.getSimpleName(), method.getName()), e);
        }
    }

    private ListenerAttributes attributes() {
        return new ListenerAttributes(
                options.name(),
                options.concurrency(),
                options.transactional(),
                options.batchSize(),
                duration(options.batchTime()),
                duration(options.timeout()),
                options.retries(),
                duration(options.retryDelay()),
                duration(options.maxRetryDelay()),
                List.of(options.noRetryFor()),
                ListenerAttributes.limits(
                        String.valueOf(beans.resolveEmbeddedValue(options.rateLimit())),
                        options.circuitBreaker(),
                        DurationStyle::detectAndParse),
                new QueueBeans(beans).resolve(List.of(options.queues())));
    }

    boolean hasQueues() {
        return options.queues().length > 0;
    }

    List<String> queues() {
        return checked(
                () -> new QueueBeans(beans).resolve(List.of(options.queues())).names());
    }

    /** Returns the name in the annotation, or the class name for an event that is declared on the builder. */
    static String nameOf(Class<?> event) {
        Event declared = event.getAnnotation(Event.class);
        return declared == null ? event.getSimpleName() : declared.value();
    }

    /** Resolves the placeholders and expressions in an attribute of an annotation. */
    static @Nullable Object evaluate(ConfigurableBeanFactory beans, String text) {
        String resolved = beans.resolveEmbeddedValue(text);
        var expressions = beans.getBeanExpressionResolver();
        return expressions == null ? resolved : expressions.evaluate(resolved, new BeanExpressionContext(beans, null));
    }

    private Optional<Duration> duration(String text) {
        return Optional.of(text)
                .filter(it -> !it.isEmpty())
                .map(it -> DurationStyle.detectAndParse(String.valueOf(beans.resolveEmbeddedValue(it))));
    }

    private ListenerDeclaration.Invoker invoker(ListenerAdvice advice) {
        if (beans.isSingleton(bean)) {
            Object target = beans.getBean(bean);
            Method invocable = advice.prepare(target);
            return arguments -> invoke(invocable, target, arguments);
        }
        String scope = beans.getMergedBeanDefinition(bean).getScope();
        if (List.of("request", "session").contains(String.valueOf(scope))) {
            throw new IllegalArgumentException(
                    "its bean has %s scope, which does not exist for an event. Make it a singleton".formatted(scope));
        }
        return arguments -> {
            Object target = beans.getBean(bean);
            return invoke(advice.prepare(target), target, arguments);
        };
    }

    private @Nullable Object invoke(Method invocable, Object target, @Nullable Object[] arguments) throws Exception {
        ReflectionUtils.makeAccessible(invocable);
        try {
            return invocable.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /** A listener that passes the event on to Spring's listeners would otherwise receive it again without end. */
    private record Receiving(ConfigurableListableBeanFactory beans, ListenerDeclaration.Invoker method)
            implements ListenerDeclaration.Invoker {

        @Override
        public @Nullable Object invoke(@Nullable Object[] arguments) throws Exception {
            return method.invoke(arguments);
        }

        @Override
        public void around(Object event, Supplier<MessageMetadata> message, ConsumeInterceptor.Next call)
                throws Exception {
            beans.getBean(DomainEventsConfiguration.BEAN, DomainEvents.class).receive(event, call);
        }
    }
}
