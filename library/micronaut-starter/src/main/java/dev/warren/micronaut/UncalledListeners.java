package dev.warren.micronaut;

import static dev.warren.micronaut.ListenerMethods.classOf;

import dev.warren.messaging.handlers.Listener;
import io.micronaut.context.BeanContext;
import io.micronaut.context.annotation.EachBean;
import io.micronaut.context.annotation.EachProperty;
import io.micronaut.inject.BeanDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once about each bean that has a {@link WarrenListener} and does not get its events. Thread-safe. */
final class UncalledListeners {

    private static final Logger log = LoggerFactory.getLogger(ListenerMethods.class);

    private final BeanContext context;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    UncalledListeners(BeanContext context) {
        this.context = context;
    }

    /** @param called the listeners that remain, by their beans */
    void checkReplaced(
            BeanDefinition<?> bean,
            Listener dropped,
            BeanDefinition<?> replacement,
            Map<BeanDefinition<?>, List<Listener>> called) {
        List<Class<?>> takenOver = called.entrySet().stream()
                .filter(it -> classOf(it.getKey()).equals(classOf(replacement)))
                .flatMap(it -> it.getValue().stream())
                .<Class<?>>flatMap(it -> it.signature().events().stream())
                .toList();
        for (Class<?> event : dropped.signature().events()) {
            if (!takenOver.contains(event)) {
                warn("The listener of %s does not get %s, because %s"
                        .formatted(classOf(bean).getName(), event.getName(), reason(classOf(bean), replacement)));
            }
        }
    }

    private static String reason(Class<?> type, BeanDefinition<?> replacement) {
        String forDecorator =
                "If it is a decorator, mark it with @Primary instead of @Replaces, and remove its own listeners"
                        + " that only call the bean";
        Class<?> other = classOf(replacement);
        // The proxy of an interface extends Object.
        if (factoryOf(replacement).isEmpty() && !other.equals(type) && !other.equals(Object.class)) {
            return "its replacement %s has no @WarrenListener for it. %s".formatted(other.getName(), forDecorator);
        }
        return ("its replacement is not a singleton of that class, as with @MockBean. To give it the events, create it in a"
                        + " @Factory method with @Singleton, @Replaces(%1$s.class) and the return type %1$s. %2$s")
                .formatted(type.getSimpleName(), forDecorator);
    }

    /** Finds further instances of the beans whose listeners are called. */
    void checkInstances(Set<BeanDefinition<?>> called) {
        for (BeanDefinition<?> bean : called) {
            Class<?> type = classOf(bean);
            if (bean.hasDeclaredStereotype(EachBean.class) || bean.hasDeclaredStereotype(EachProperty.class)) {
                warn(("%s has @EachBean or @EachProperty, so every event of its listeners can fail. Move"
                                + " @WarrenListener to a @Singleton that injects List<%s> and calls them")
                        .formatted(type.getName(), type.getSimpleName()));
                continue;
            }
            context.getBeanDefinitions(type).stream()
                    .filter(it -> !called.contains(it))
                    .flatMap(it -> factoryOf(it).stream())
                    .forEach(factory ->
                            warn(("%1$s creates a bean of %2$s, but the listeners are called on another instance, which"
                                            + " lacks that configuration. Ignore this if the factory's bean should get no events."
                                            + " If only that bean should, add @Singleton and"
                                            + " @Replaces(%3$s.class) to its method. If several should, remove the scope from %3$s,"
                                            + " and move @WarrenListener to a @Singleton that injects List<%3$s>")
                                    .formatted(factory.getName(), type.getName(), type.getSimpleName())));
        }
    }

    private static Optional<Class<?>> factoryOf(BeanDefinition<?> bean) {
        return bean.getDeclaringType().filter(it -> !it.equals(bean.getBeanType()) && !it.equals(classOf(bean)));
    }

    private void warn(String warning) {
        if (logged.add(warning)) {
            log.warn("{}", warning);
        }
    }
}
