package dev.warren.micronaut;

import dev.warren.internal.handlers.ListenerDeclaration;
import io.micronaut.context.annotation.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a {@link WarrenListener} that Micronaut does not report, and that would therefore never be called. An
 * annotation on a method cannot make its class a bean, and most builds do not run {@link ListenerScope}.
 *
 * @param listening the classes of the beans whose listeners Micronaut has reported
 */
record UnseenListeners(ApplicationClasses classes, List<Class<?>> listening) {
    private static final Logger log = LoggerFactory.getLogger(UnseenListeners.class);

    /** @throws IllegalStateException if there is such a method */
    void refuse() {
        classes.written()
                .filter(name -> classes.mentions(name, WarrenListener.class))
                .flatMap(this::load)
                .flatMap(UnseenListeners::listeners)
                .forEach(this::check);
    }

    private void check(Method method) {
        Class<?> type = method.getDeclaringClass();
        if (Modifier.isStatic(method.getModifiers()) && !method.isAnnotationPresent(Executable.class)) {
            throw invalid(type, method, "it is static, so it would never be called. Remove the modifier");
        }
        if (classes.hasBeanDefinition(type.getName()) || listening.stream().anyMatch(type::isAssignableFrom)) {
            return;
        }
        List<Class<?>> concrete = classes.written()
                .flatMap(this::load)
                .filter(it -> type.isAssignableFrom(it) && !Modifier.isAbstract(it.getModifiers()))
                .toList();
        if (!concrete.isEmpty() && concrete.stream().map(Class::getName).noneMatch(classes::hasBeanDefinition)) {
            throw invalid(concrete.getFirst(), method, """
                    its class is not a bean, so it would never be called. Add @Singleton to the class, and compile it \
                    with Micronaut's annotation processor. If a factory creates it, also let the factory's method return \
                    that class, with @Singleton and @Replaces""");
        }
    }

    private static IllegalStateException invalid(Class<?> type, Method method, String reason) {
        return ListenerDeclaration.invalid(
                type.getName() + "." + method.getName(), new IllegalArgumentException(reason));
    }

    private Stream<Class<?>> load(String name) {
        try {
            return Stream.of(Class.forName(name, false, classes.loader()));
        } catch (ClassNotFoundException | LinkageError e) {
            log.debug("{} cannot be loaded, so it cannot be a listener: {}", name, e.toString());
            return Stream.empty();
        }
    }

    private static Stream<Method> listeners(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredMethods())
                    .filter(it -> !it.isSynthetic() && it.isAnnotationPresent(WarrenListener.class));
        } catch (LinkageError e) {
            log.debug("{} needs a missing class, so it cannot be a listener: {}", type.getName(), e.toString());
            return Stream.empty();
        }
    }
}
