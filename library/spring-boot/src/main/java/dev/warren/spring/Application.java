package dev.warren.spring;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Settings;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodIntrospector.MetadataLookup;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** What an application says of itself by its beans, its records and its properties. */
record Application(ConfigurableListableBeanFactory beans, Environment environment, TransactionOperations transactions) {

    /** With what it publishes, consumes and sets; database and broker are for the caller to add. */
    WarrenBuilder describe() {
        String name = environment.getProperty("spring.application.name", "");
        if (name.isBlank()) {
            throw new IllegalStateException(
                    "spring.application.name must be set: the application's queue is called so, for all its instances");
        }
        var builder = Warren.service(name);
        var consumed = listeners();
        consumed.forEach((event, listener) -> builder.on(event, (it, transaction) -> call(listener, it)));
        builder.publishes(published(consumed.keySet()));
        Messaging.SETTINGS.stream()
                .flatMap(group -> Settings.of(group).stream())
                .forEach(setting -> Binder.get(environment)
                        .bind(setting.name(), Bindable.of(ResolvableType.forType(setting.type())))
                        .ifBound(value -> builder.set(setting.name(), value)));
        beans.getBeanProvider(WarrenCustomizer.class).orderedStream().forEach(it -> it.customize(builder));
        return builder;
    }

    private record Listener(String bean, Method method) {}

    private Map<Class<?>, Listener> listeners() {
        var listeners = new LinkedHashMap<Class<?>, Listener>();
        for (String bean : beans.getBeanNamesForType(Object.class, false, false)) {
            Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
            if (type == null) {
                continue;
            }
            MetadataLookup<Boolean> marked =
                    method -> AnnotatedElementUtils.hasAnnotation(method, WarrenListener.class) ? true : null;
            for (Method method : MethodIntrospector.selectMethods(type, marked).keySet()) {
                if (method.getParameterCount() != 1) {
                    throw new IllegalStateException("%s must take one event, and nothing else".formatted(method));
                }
                var other = listeners.putIfAbsent(method.getParameterTypes()[0], new Listener(bean, method));
                if (other != null) {
                    throw new IllegalStateException(
                            "an event has one listener, but %s and %s take the same".formatted(other.method(), method));
                }
            }
        }
        return listeners;
    }

    /** As if it were alone in the transaction: what it leaves to JPA is stored before the next event is handled, and its own failure. */
    private void call(Listener listener, Object event) {
        transactions.executeWithoutResult(status -> {
            Object bean = beans.getBean(listener.bean());
            Method method = AopUtils.selectInvocableMethod(listener.method(), bean.getClass());
            ReflectionUtils.makeAccessible(method);
            ReflectionUtils.invokeMethod(method, bean, event);
            status.flush();
        });
    }

    /**
     * The events that it declares about its own noun: that of those it does not consume, or the only one there is. Where it consumes all, and those of
     * others are among them, {@code warren.publishes} names it.
     */
    private Class<?>[] published(Set<Class<?>> consumed) {
        var declared = declared();
        var own = Binder.get(environment)
                .bind("warren.publishes", String.class)
                .map(Set::of)
                .orElseGet(() -> nouns(declared.stream().filter(event -> !consumed.contains(event))));
        var all = nouns(declared.stream());
        var nouns = own.isEmpty() && all.size() == 1 ? all : own;
        return declared.stream().filter(event -> nouns.contains(noun(event))).toArray(Class<?>[]::new);
    }

    private static Set<String> nouns(Stream<Class<?>> events) {
        return events.map(Application::noun).collect(Collectors.toSet());
    }

    private static String noun(Class<?> event) {
        return event.getAnnotation(Event.class).value().replaceFirst("\\..*", "");
    }

    /** The events within the packages of the application. */
    private List<Class<?>> declared() {
        var scanner = new ClassPathScanningCandidateComponentProvider(false, environment);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Event.class));
        return AutoConfigurationPackages.get(beans).stream()
                .flatMap(within -> scanner.findCandidateComponents(within).stream())
                .map(BeanDefinition::getBeanClassName)
                .<Class<?>>map(name -> ClassUtils.resolveClassName(String.valueOf(name), beans.getBeanClassLoader()))
                .toList();
    }
}
