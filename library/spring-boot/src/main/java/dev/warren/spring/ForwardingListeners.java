package dev.warren.spring;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListener;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Finds the Spring event listeners by which an application may already take an event to Warren. Such a listener can
 * filter, copy or delay the event, or add headers, so comparing the published objects would not be enough.
 * Thread-safe.
 */
final class ForwardingListeners {

    private final ConfigurableListableBeanFactory beans;
    private final Set<String> knownUsers = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, Set<Method>> listeners = new ConcurrentHashMap<>();

    ForwardingListeners(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Describes the first such listener of the event class. */
    Optional<String> find(Class<?> event) {
        for (String bean : usersOfTheTemplate()) {
            if (listens(bean, event)) {
                return Optional.of(describe(bean));
            }
        }
        // An application that is moving to Warren has the old and the new listener side by side.
        return ListenerMethod.findAll(beans).stream()
                .filter(it ->
                        listens(it.bean(), event) && it.signature().events().contains(event))
                .findFirst()
                .map(it -> "the bean '%s' would handle them twice, in a Spring listener and in a @WarrenListener"
                        .formatted(it.bean()));
    }

    static String describe(String bean) {
        return "the bean '%s' listens to them and may forward them to WarrenTemplate".formatted(bean);
    }

    /** Returns each user once, and also while it is being created, because its class may not be known before. */
    List<String> newUsersOfTheTemplate() {
        return usersOfTheTemplate().stream()
                .filter(it -> beans.isCurrentlyInCreation(it) || knownUsers.add(it))
                .toList();
    }

    /** Returns the beans that depend on the template, directly or through other beans. */
    private Set<String> usersOfTheTemplate() {
        var users = new HashSet<String>();
        var next = new ArrayDeque<>(List.of(beans.getBeanNamesForType(WarrenTemplate.class, false, false)));
        while (!next.isEmpty()) {
            for (String user : beans.getDependentBeans(next.remove())) {
                if (users.add(user)) {
                    next.add(user);
                }
            }
        }
        // Test instances and inner beans are dependents too, but Spring registers no listeners for them.
        users.removeIf(user -> !beans.containsBeanDefinition(user));
        return users;
    }

    boolean listens(String bean, Class<?> event) {
        Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
        if (type == null) {
            return false;
        }
        ResolvableType published = ApplicationEvent.class.isAssignableFrom(event)
                ? ResolvableType.forClass(event)
                : ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, event);
        MethodFilter isListener = method -> AnnotatedElementUtils.hasAnnotation(method, EventListener.class);
        return listeners.computeIfAbsent(type, it -> MethodIntrospector.selectMethods(it, isListener)).stream()
                .anyMatch(it -> new ApplicationListenerMethodAdapter(bean, type, it).supportsEventType(published));
    }
}
