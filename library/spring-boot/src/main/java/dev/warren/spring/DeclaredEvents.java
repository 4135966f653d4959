package dev.warren.spring;

import dev.warren.Event;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.env.Environment;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/** Finds the application's {@link Event} classes, and decides which of them it publishes. */
record DeclaredEvents(ConfigurableListableBeanFactory beans, Environment environment) {

    private static final Logger log = LoggerFactory.getLogger(DeclaredEvents.class);

    /** @param consumed the events that a listener or a saga consumes */
    Class<?>[] published(Set<Class<?>> consumed) {
        Set<Class<?>> declared = scan();
        Collection<String> prefixes = Binder.get(environment)
                .bind("warren.publishes", Bindable.setOf(String.class))
                .orElseGet(() -> inferPrefixes(declared, consumed));
        for (String prefix : prefixes) {
            if (declared.stream().noneMatch(event -> hasPrefix(event, prefix))) {
                log.warn(
                        "warren.publishes contains \"{}\", but the @Event classes that were found have the prefixes {}."
                                + " Correct the property, or add the events' package to warren.event-packages",
                        prefix,
                        prefixes(declared.stream()));
            }
        }
        return declared.stream()
                .filter(event -> prefixes.stream().anyMatch(prefix -> hasPrefix(event, prefix)))
                .toArray(Class<?>[]::new);
    }

    /** Returns the application's event classes, and those beside its consumed ones, by class name and event name. */
    Map<String, Class<?>> byName(Set<Class<?>> consumed) {
        var events = new LinkedHashSet<>(scan());
        consumed.stream()
                .filter(events::add)
                .map(Class::getPackageName)
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList()
                .forEach(within -> events.addAll(scan(within)));
        events.removeIf(it -> !it.isAnnotationPresent(Event.class));
        var names = new HashMap<String, Class<?>>();
        // Two classes with one event name are the same event, for example the publisher's and the consumer's.
        events.forEach(
                it -> names.merge(ListenerMethod.nameOf(it), it, (one, other) -> consumed.contains(one) ? one : other));
        events.forEach(it -> names.put(it.getName(), names.getOrDefault(ListenerMethod.nameOf(it), it)));
        consumed.forEach(it -> names.put(it.getName(), it));
        return names;
    }

    /** Returns the prefixes of the events that are not consumed, or else the only prefix that there is. */
    private static Set<String> inferPrefixes(Set<Class<?>> declared, Set<Class<?>> consumed) {
        Set<String> own = prefixes(declared.stream().filter(event -> !consumed.contains(event)));
        Set<String> all = prefixes(declared.stream());
        return own.isEmpty() && all.size() == 1 ? all : own;
    }

    private static Set<String> prefixes(Stream<Class<?>> events) {
        return events.map(event -> ListenerMethod.nameOf(event).replaceFirst("\\..*", ""))
                .collect(Collectors.toSet());
    }

    private static boolean hasPrefix(Class<?> event, String prefix) {
        return (ListenerMethod.nameOf(event) + ".").startsWith(prefix + ".");
    }

    private Set<Class<?>> scan() {
        var events = new LinkedHashSet<Class<?>>();
        if (AutoConfigurationPackages.has(beans)) {
            AutoConfigurationPackages.get(beans).forEach(within -> events.addAll(scan(within)));
        }
        var further = Binder.get(environment).bind("warren.event-packages", Bindable.listOf(String.class));
        for (String within : further.orElseGet(List::of)) {
            List<Class<?>> found = within.isBlank() ? List.of() : scan(within);
            if (found.isEmpty()) {
                throw new IllegalStateException(("warren.event-packages contains \"%s\", but that package has no @Event"
                                + " class. Correct the name, or add the jar with the events to the class path")
                        .formatted(within));
            }
            events.addAll(found);
        }
        return events;
    }

    private List<Class<?>> scan(String within) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false, environment);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Event.class, false));
        return scanner.findCandidateComponents(within).stream()
                .<Class<?>>map(it ->
                        ClassUtils.resolveClassName(String.valueOf(it.getBeanClassName()), beans.getBeanClassLoader()))
                .toList();
    }
}
