package dev.warren.micronaut;

import static dev.warren.micronaut.ListenerMethods.classOf;

import dev.warren.micronaut.ListenerMethods.Found;
import io.micronaut.aop.Around;
import io.micronaut.context.BeanContext;
import io.micronaut.context.annotation.DefaultScope;
import io.micronaut.context.annotation.EachBean;
import io.micronaut.context.annotation.EachProperty;
import io.micronaut.context.annotation.Secondary;
import io.micronaut.core.naming.NameUtils;
import io.micronaut.core.reflect.ClassUtils;
import io.micronaut.core.reflect.ReflectionUtils;
import io.micronaut.inject.BeanDefinition;
import io.micronaut.inject.ExecutableMethod;
import io.micronaut.inject.ProxyBeanDefinition;
import jakarta.inject.Singleton;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the bean on which a listener is called. Micronaut reports a method only with the definition of its class, even if
 * the application uses a factory's instance, a mock or another replacement.
 */
final class ListenerBeans {
    private final BeanContext context;
    private final List<Found> found;
    private final ReplacedBeans replaced;

    ListenerBeans(BeanContext context, List<Found> found) {
        this.context = context;
        this.found = found;
        replaced = new ReplacedBeans(context);
    }

    /**
     * Returns empty if the application has replaced the listener with its bean.
     *
     * @throws IllegalArgumentException if the listener has no single bean
     */
    Optional<BeanDefinition<?>> receiver(Found listener) {
        BeanDefinition<?> bean = listener.bean();
        Optional<BeanDefinition<?>> replacement = replaced.replacementOf(bean);
        if (replacement.isEmpty()) {
            return Optional.of(instance(listener));
        }
        BeanDefinition<?> other = replacement.get();
        if (found.stream().anyMatch(it -> classOf(it.bean()).equals(classOf(other)) && takesOver(it, listener))) {
            return Optional.empty();
        }
        // A decorator injects the bean that it replaces, so the application still uses that.
        if (other.getRequiredComponents().contains(classOf(bean))
                || other.getInjectedFields().stream()
                        .anyMatch(it -> it.getType().equals(classOf(bean)))) {
            return Optional.of(bean);
        }
        return replacement.filter(it -> isFromFactory(it)
                && methodOf(it.getBeanType(), listener.method()).isPresent());
    }

    private boolean takesOver(Found other, Found listener) {
        var events = events(listener);
        return !classOf(other.bean()).equals(classOf(listener.bean()))
                && events(other).stream().anyMatch(events::contains);
    }

    private List<Class<?>> events(Found listener) {
        return new ListenerParameters(context.getConversionService(), listener.bean(), listener.method())
                .signature()
                .events();
    }

    private BeanDefinition<?> instance(Found listener) {
        BeanDefinition<?> bean = listener.bean();
        String type = classOf(bean).getSimpleName();
        String several = "move @WarrenListener to a @Singleton that injects List<%s> and calls them".formatted(type);
        if (bean.hasDeclaredStereotype(EachBean.class) || bean.hasDeclaredStereotype(EachProperty.class)) {
            throw new IllegalArgumentException("its class has @EachBean or @EachProperty, so " + several);
        }
        List<BeanDefinition<?>> all = new ArrayList<>(fromFactories(bean));
        if (all.isEmpty() && !bean.isSingleton() && bean.getScopeName().isEmpty()) {
            throw new IllegalArgumentException(
                    "its class has no scope. Add @Singleton, or @Prototype for a new instance for each event");
        }
        if (all.isEmpty() || !hasAddedScope(bean)) {
            all.add(bean);
        }
        var chosen =
                all.stream().filter(it -> all.size() == 1 || it.isPrimary()).toList();
        if (chosen.size() != 1) {
            throw new IllegalArgumentException(
                    "there are %s beans of %s. Add @Primary to the one that gets the events. If all do, %s"
                            .formatted(all.size(), type, several));
        }
        if (bean.isProxy() && !chosen.getFirst().isProxy() && listener.method().hasStereotype(Around.class)) {
            throw new IllegalArgumentException("a factory creates its bean, so advice such as @Transactional would not"
                    + " run. Add that annotation to the factory's method too");
        }
        return chosen.getFirst();
    }

    /** If the class is not declared as a bean, a factory may create it under a supertype, which only the instance shows. */
    private List<BeanDefinition<?>> fromFactories(BeanDefinition<?> bean) {
        Class<?> own = classOf(bean);
        return (hasAddedScope(bean) ? ClassUtils.resolveHierarchy(own).stream() : Stream.<Class<?>>of(own))
                .filter(type -> !type.getName().startsWith("java."))
                .<BeanDefinition<?>>flatMap(type -> context.getBeanDefinitions(type).stream())
                .distinct()
                .filter(it -> isFromFactory(it)
                        && (own.isAssignableFrom(it.getBeanType())
                                || (it.isSingleton() && own.isInstance(context.getBean(it)))))
                .toList();
    }

    private static boolean isFromFactory(BeanDefinition<?> bean) {
        if (bean instanceof ProxyBeanDefinition<?> proxy) {
            // A proxy, as of a @MockBean, does not name its factory. Only a class's own definition is named after it.
            String own = NameUtils.getSimpleName(proxy.getTargetType().getName()) + "$Definition";
            return !proxy.getTargetDefinitionType().getName().endsWith(own);
        }
        return bean.getDeclaringType()
                .filter(it -> !it.equals(bean.getBeanType()) && !it.equals(classOf(bean)))
                .isPresent();
    }

    /** Returns whether the class is a bean only because of {@link ListenerScope}. */
    static boolean hasAddedScope(BeanDefinition<?> bean) {
        return classOf(bean).getDeclaredAnnotation(Singleton.class) == null
                && bean.hasAnnotation(DefaultScope.class)
                && bean.hasDeclaredAnnotation(Secondary.class);
    }

    private static Optional<Method> methodOf(Class<?> type, ExecutableMethod<?, ?> method) {
        return ReflectionUtils.findMethod(type, method.getMethodName(), method.getArgumentTypes());
    }

    /** The mock of an interface has the listener's method, but not its class. */
    @SuppressWarnings("unchecked") // the bean's class is checked
    static @Nullable Object invoke(ExecutableMethod<?, ?> method, Object bean, @Nullable Object[] arguments)
            throws Exception {
        if (method.getDeclaringType().isInstance(bean)) {
            return ((ExecutableMethod<Object, ?>) method).invoke(bean, arguments);
        }
        Method same = methodOf(bean.getClass(), method).orElseThrow();
        same.setAccessible(true);
        try {
            return same.invoke(bean, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
