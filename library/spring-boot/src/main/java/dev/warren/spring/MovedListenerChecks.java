package dev.warren.spring;

import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.support.Routes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;

/** Checks what an application has configured for Spring AMQP, and its listeners of existing queues do not get. */
final class MovedListenerChecks {
    private static final Logger log = LoggerFactory.getLogger(MovedListenerChecks.class);

    private final Routes routes;
    private final Binder properties;
    private final List<ListenerMethod> moved;

    MovedListenerChecks(List<ListenerMethod> listeners, Routes routes, Binder properties) {
        this.routes = routes;
        this.properties = properties;
        moved = listeners.stream()
                .filter(it -> queuesOf(it).findAny().isPresent())
                .toList();
    }

    private Stream<String> queuesOf(ListenerMethod listener) {
        if (listener.hasQueues()) {
            return listener.queues().stream();
        }
        return listener.signature().events().stream()
                .map(ListenerMethod::nameOf)
                .flatMap(routes::sharedQueues);
    }

    /**
     * @param ordered the queues that have a single active consumer
     * @throws IllegalStateException if a listener would have another result than under Spring AMQP
     */
    void check(List<String> ordered) {
        for (ListenerMethod listener : moved) {
            try {
                requireAutoStartup();
                requireChosenOrder(listener, ordered);
            } catch (IllegalArgumentException e) {
                throw ListenerDeclaration.invalid(listener.name(), e);
            }
        }
        warnOfIgnoredTuning();
    }

    private void requireAutoStartup() {
        for (String container : List.of("simple", "direct")) {
            String setting = "spring.rabbitmq.listener." + container + ".auto-startup";
            if (is(setting, false) && !is("warren.enabled", false)) {
                throw new IllegalArgumentException(
                        ("it would consume although %s is false. Make its bean conditional, or set warren.enabled=false"
                                        + " in a test. To let it consume, replace the setting with"
                                        + " @RabbitListener(autoStartup = \"false\") on the other listeners")
                                .formatted(setting));
            }
        }
    }

    private void requireChosenOrder(ListenerMethod listener, List<String> ordered) {
        var queues = queuesOf(listener).filter(ordered::contains).distinct().toList();
        if (!queues.isEmpty() && listener.options().retries() < 0) {
            throw new IllegalArgumentException(
                    ("it would not keep the order of %s, which has a single active consumer, because later messages"
                                    + " overtake one that waits for a retry. Set retries = 0 and retry inside the"
                                    + " method, or set retries = 9 if the order does not matter")
                            .formatted(String.join(" and ", queues)));
        }
    }

    /** A setting is left out once its equivalent is set, because the remaining {@code @RabbitListener} methods may need it. */
    private void warnOfIgnoredTuning() {
        var ignored = new ArrayList<String>();
        boolean lacksThreads = any(it -> it.concurrency() == 0);
        for (String container : List.of("simple", "direct")) {
            String prefix = "spring.rabbitmq.listener." + container + ".";
            for (String name : List.of("concurrency", "max-concurrency", "consumers-per-queue")) {
                if (lacksThreads && !List.of("", "1").contains(value(prefix + name))) {
                    ignored.add(prefix + name + " (set @WarrenListener(concurrency = …))");
                }
            }
            if (!value(prefix + "prefetch").isEmpty()
                    && value("messaging.prefetch").isEmpty()) {
                ignored.add(prefix + "prefetch (set messaging.prefetch)");
            }
            if (is(prefix + "retry.enabled", true) && any(it -> it.retries() < 0)) {
                ignored.add(prefix + "retry (set @WarrenListener(retries = …, retryDelay = …))");
            }
        }
        if (!moved.isEmpty() && !ignored.isEmpty()) {
            log.warn("These settings do not apply to a @WarrenListener: {}", String.join(", ", ignored));
        }
    }

    private boolean any(Predicate<WarrenListener> condition) {
        return moved.stream().map(ListenerMethod::options).anyMatch(condition);
    }

    private String value(String name) {
        return properties.bind(name, Bindable.of(String.class)).orElseGet(() -> "");
    }

    private boolean is(String name, boolean expected) {
        return value(name).equalsIgnoreCase(String.valueOf(expected));
    }
}
