package dev.warren;

import dev.warren.internal.codec.FrameworkHeaders;
import dev.warren.internal.declarations.EventDefinition;
import dev.warren.internal.declarations.Events;
import dev.warren.internal.declarations.OrderedSubjects;
import dev.warren.internal.declarations.ReservedQueues;
import dev.warren.internal.declarations.TypeNames;
import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.support.Routes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the existing exchanges and queues that a service uses, and checks that they can work together. */
final class Routing {

    final Map<Class<?>, Routes.Destination> destinations = new HashMap<>();
    final List<SourceBuilder> sources = new ArrayList<>();
    final Map<String, Routes.Temporary> temporaryQueues = new HashMap<>();
    TypeNames typeNames = TypeNames.NONE;
    FrameworkHeaders frameworkHeaders = FrameworkHeaders.NONE;
    boolean marksMapper = true;

    /** The application's queues, whose messages are reported if nothing consumes them. */
    final Set<String> watchedQueues = new HashSet<>();

    /** @param consumed the types that reach a handler or a decider other than through a reserved queue */
    Routes routes(Description service, Set<String> consumed, ReservedQueues reserved) {
        Events events = service.events();
        var built = new ArrayList<Routes.Source>();
        for (SourceBuilder source : sources) {
            built.add(
                    source.build(service.name, events.definition(source.event()).name()));
        }
        var all = new ArrayList<Routes.Source>();
        built.forEach(it -> all.add(selective(it, built)));
        all.addAll(reserved.sources(events, service.upcasts.keySet(), built, typeNames));
        requireDistinct(all);
        all.replaceAll(it -> withoutOtherTypes(it, events));
        var routes = new Routes(publications(events, service.published), all, reserved.byName(temporaryQueues));
        requireClearReceivers(service, routes);
        service.handlers.forEach(it -> requireNoReply(it.listener, events.definition(it.event()), routes));
        for (EventDefinition event : events.definitions()) {
            var destination = destinations.get(event.type());
            if (destination != null || routes.hasSource(event.name())) {
                requireUnordered(event);
            }
            if (destination != null && consumed.contains(event.name()) && !routes.replacesExchange(event.name())) {
                throw new IllegalArgumentException(
                        ("%s is published to the exchange \"%s\", so this service's handlers would never receive it."
                                        + " Declare that exchange with consumes(…) as well, or give each handler its queues")
                                .formatted(event.name(), destination.exchange()));
            }
        }
        return routes;
    }

    private Map<String, Routes.Publication> publications(Events events, Set<Class<?>> published) {
        var publications = new HashMap<String, Routes.Publication>();
        for (Class<?> type : published) {
            EventDefinition event = events.definition(type);
            if (event.ordered()) {
                event.requireClearSubject("is ordered by");
            }
            var destination = destinations.get(type);
            publications.put(
                    event.name(),
                    new Routes.Publication(
                            destination,
                            event.plainSubject() ? event::subjectText : null,
                            destination == null && event.journal()));
        }
        OrderedSubjects.requireConsistent(
                published.stream().map(type -> events.definition(type)).toList());
        return publications;
    }

    private static void requireNoReply(@Nullable ListenerDeclaration listener, EventDefinition event, Routes routes) {
        if (listener != null && routes.sharedQueues(event.name()).findAny().isPresent()) {
            try {
                listener.signature().requireNoReply();
            } catch (IllegalArgumentException e) {
                throw ListenerDeclaration.invalid(listener.name(), e);
            }
        }
    }

    /** Several handlers with several queues are usually listeners that had one queue each. */
    private void requireClearReceivers(Description service, Routes routes) {
        for (Class<?> event : service.consumed) {
            var queues = sources.stream()
                    .filter(it -> it.event().equals(event))
                    .flatMap(it -> Stream.ofNullable(it.undecidedQueue()))
                    .filter(it -> !routes.reserved().containsKey(it))
                    .distinct()
                    .toList();
            if (queues.size() < 2) {
                continue;
            }
            String type = service.definition(event).name();
            var names = service.declaredHandlers().stream()
                    .filter(it -> it.type().equals(type) && it.sources().isEmpty())
                    .map(HandlerDefinition::name)
                    .toList();
            if (names.size() > 1) {
                throw new IllegalArgumentException(
                        ("Each of the handlers %s would get the %s messages of all the queues %s. Give each handler its"
                                        + " queue, as in @WarrenListener(queues = \"%4$s\") or queues(\"%4$s\"). If all"
                                        + " need every message, add forAllHandlers() to each consumes(…)")
                                .formatted(names, event.getName(), queues, queues.getFirst()));
            }
        }
    }

    private static void requireUnordered(EventDefinition event) {
        if (event.ordered()) {
            throw new IllegalArgumentException(
                    "%s is ordered, but plain JSON messages carry no order. Remove ordered = true, or use Warren's exchanges"
                            .formatted(event.name()));
        }
    }

    /** Sources of one exchange share a queue, so their binding keys must distinguish their messages again. */
    private static Routes.Source selective(Routes.Source source, List<Routes.Source> all) {
        var binding = source.binding();
        boolean isShared =
                all.stream().filter(it -> it.queue().equals(source.queue())).count() > 1;
        if (binding == null || !isShared || !source.selector().equals(Routes.Selector.ALL)) {
            return source;
        }
        var selector = new Routes.Selector(null, binding.routingKey(), Map.of());
        return new Routes.Source(source.type(), source.queue(), binding, selector, source.id());
    }

    /** A source that has a binding key or a selector gets what the application has asked for. */
    private Routes.Source withoutOtherTypes(Routes.Source source, Events events) {
        if (source.binding() != null || !source.selector().equals(Routes.Selector.ALL)) {
            return source;
        }
        var selector = typeNames.allButOthers(events.definition(source.type()));
        return new Routes.Source(source.type(), source.queue(), source.binding(), selector, source.id());
    }

    private static void requireDistinct(List<Routes.Source> sources) {
        for (int i = 0; i < sources.size(); i++) {
            var later = sources.get(i);
            for (var earlier : sources.subList(0, i)) {
                if (earlier.queue().equals(later.queue())
                        && !earlier.type().equals(later.type())
                        && (earlier.selector().equals(Routes.Selector.ALL)
                                || earlier.selector().equals(later.selector()))) {
                    throw new IllegalArgumentException(
                            "%s and %s are both consumed from %s. Distinguish them with type(…), header(…) or routingKey(…)"
                                    .formatted(earlier.type(), later.type(), later.queue()));
                }
            }
        }
    }
}
