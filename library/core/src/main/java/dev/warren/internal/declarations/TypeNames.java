package dev.warren.internal.declarations;

import dev.warren.internal.support.Routes;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the messages of an existing queue by the type that they state.
 *
 * @param classes the class that the application's framework understands by each name
 */
public record TypeNames(Map<String, Class<?>> classes) {

    public static final TypeNames NONE = new TypeNames(Map.of());

    /** Spring AMQP's converter sends the class name or a mapped id, and Warren the event name. */
    Stream<Routes.Selector> selectors(EventDefinition event) {
        Stream<String> unmapped =
                Stream.of(event.type().getName(), event.name()).filter(it -> !classes.containsKey(it));
        Stream<String> mapped =
                classes.keySet().stream().filter(it -> event.type().equals(classes.get(it)));
        return Stream.of(unmapped, mapped, event.aliases().stream())
                .flatMap(names -> names)
                .distinct()
                .map(name -> new Routes.Selector(name, null, Map.of()));
    }

    /** Selects every message unless it names another class, because an unknown name may be the publisher's own. */
    public Routes.Selector allButOthers(EventDefinition event) {
        Collection<String> aliases = event.aliases();
        Set<String> others = classes.entrySet().stream()
                .filter(it -> !event.type().isAssignableFrom(it.getValue()))
                .filter(it -> !it.getValue().equals(classes.get(event.name())))
                .map(Map.Entry::getKey)
                .filter(name -> !aliases.contains(name))
                .collect(Collectors.toUnmodifiableSet());
        return new Routes.Selector(null, null, Map.of(), others);
    }
}
