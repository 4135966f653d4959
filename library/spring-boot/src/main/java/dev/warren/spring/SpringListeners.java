package dev.warren.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils.MethodFilter;

/** The application's listeners of Spring events. It reads the bean definitions, so it includes lazy beans. Immutable. */
final class SpringListeners {

    private record Found(String name, Predicate<ResolvableType> supports) {
        boolean takes(Class<?> event) {
            return supports.test(
                    ApplicationEvent.class.isAssignableFrom(event)
                            ? ResolvableType.forClass(event)
                            : ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, event));
        }

        boolean takesAll() {
            return takes(Found.class);
        }
    }

    private final List<Found> listeners = new ArrayList<>();

    /** Leaves out the listeners for all events that frameworks register, because every application has some. */
    SpringListeners(ConfigurableApplicationContext context) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        List<String> packages = AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
        MethodFilter isListener = method -> AnnotatedElementUtils.hasAnnotation(method, EventListener.class);
        for (String bean : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
            if (type == null || type == DomainEvents.class) {
                continue;
            }
            String name = "the bean '%s'".formatted(bean);
            if (!type.getName().startsWith("org.springframework.")) {
                for (Method method : MethodIntrospector.selectMethods(type, isListener)) {
                    var adapter = new ApplicationListenerMethodAdapter(bean, type, method);
                    listeners.add(new Found(name, adapter::supportsEventType));
                }
            }
            if (ApplicationListener.class.isAssignableFrom(type)) {
                // The event of a lambda is known only from its @Bean method.
                var ofClass = eventOf(ResolvableType.forClass(type));
                var event =
                        ofClass.toClass().isAssignableFrom(ApplicationEvent.class) && beans.containsBeanDefinition(bean)
                                ? eventOf(beans.getMergedBeanDefinition(bean).getResolvableType())
                                : ofClass;
                var listener = new Found(name, it -> event.resolve() == null || event.isAssignableFrom(it));
                if (!listener.takesAll()
                        || packages.stream().anyMatch(it -> type.getName().startsWith(it + "."))) {
                    listeners.add(listener);
                }
            }
        }
        if (context instanceof AbstractApplicationContext it) {
            it.getApplicationListeners().forEach(this::addRegistered);
        }
    }

    /** Covers {@code addApplicationListener}. Listener methods are known from their beans. */
    private void addRegistered(ApplicationListener<?> listener) {
        var adapter = new GenericApplicationListenerAdapter(listener);
        var found = new Found(listener.getClass().getName(), adapter::supportsEventType);
        if (!(listener instanceof ApplicationListenerMethodAdapter) && !found.takesAll()) {
            listeners.add(found);
        }
    }

    private static ResolvableType eventOf(ResolvableType listener) {
        return listener.as(ApplicationListener.class).getGeneric();
    }

    /**
     * A listener may forward, change or only observe its events, so the user must say what {@code publishEvent} does.
     *
     * @param isSpringEvent false at the start, when a listener for all events does not show that these are among them
     * @throws IllegalStateException if one of the classes has a listener
     */
    void requireNone(List<Class<?>> events, boolean isSpringEvent) {
        List<String> found = events.stream()
                .flatMap(event -> listeners.stream()
                        .filter(it -> it.takes(event) && (isSpringEvent || !it.takesAll()))
                        .map(it -> event.getName() + " in " + it.name()))
                .distinct()
                .toList();
        if (!found.isEmpty()) {
            throw new IllegalStateException("""
                    Spring listens to %s, and Warren cannot know whether that forwards the event. If publishEvent must \
                    send it to the broker, set warren.domain-events=always. Otherwise, set warren.domain-events=never, \
                    and send every class with WarrenTemplate""".formatted(String.join(", ", found)));
        }
    }
}
