package dev.warren.internal.declarations;

import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Routes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The existing queues that handlers have named with {@code queues(…)}. */
public final class ReservedQueues {

    private final Participant service;
    /** One handler for each queue, with a definition for each of its event types. */
    private final Map<String, List<HandlerDefinition>> handlers = new TreeMap<>();

    /** @throws IllegalArgumentException if a queue cannot be reserved for its handler */
    public ReservedQueues(Participant service, List<HandlerDefinition> definitions) {
        this.service = service;
        definitions.forEach(handler -> handler.sources().forEach(queue -> reserve(queue, handler)));
    }

    private void reserve(String queue, HandlerDefinition handler) {
        if (queue.equals(service.queue()) || queue.equals(service.deadQueue())) {
            throw new IllegalArgumentException(
                    "Handler %s cannot name the queue %s, because Warren uses it. Rename the queue or the service"
                            .formatted(handler.name(), queue));
        }
        var others = handlers.computeIfAbsent(queue, it -> new ArrayList<>());
        if (!others.isEmpty() && !others.getFirst().name().equals(handler.name())) {
            throw new IllegalArgumentException(
                    ("The handlers %s and %s both consume the queue %s. If they take different classes, give them the"
                                    + " same name and queues. Otherwise keep one, and set its concurrency")
                            .formatted(others.getFirst().name(), handler.name(), queue));
        }
        others.add(handler);
    }

    public Map<String, Routes.Reserved> byName(Map<String, Routes.Temporary> temporary) {
        var reserved = new HashMap<String, Routes.Reserved>();
        handlers.forEach((queue, handler) -> reserved.put(
                queue,
                new Routes.Reserved(
                        handler.getFirst().name(), handler.getFirst().queue(service), temporary.get(queue))));
        return reserved;
    }

    /**
     * Returns a source for each queue and event type that the application has not declared itself.
     *
     * @param upcast the old versions of events
     */
    public List<Routes.Source> sources(
            Events events, Set<Class<?>> upcast, List<Routes.Source> declared, TypeNames names) {
        var sources = new ArrayList<Routes.Source>();
        handlers.forEach((queue, handler) -> {
            var types = handler.stream().map(HandlerDefinition::type).toList();
            var refined = declared.stream()
                    .filter(it -> it.queue().equals(queue))
                    .map(Routes.Source::type)
                    .toList();
            if (!types.containsAll(refined)) {
                throw new IllegalArgumentException(
                        "consumes(…) names the queue %s for %s, but only handler %s gets its messages, and that takes %s. Give each of the queue's handlers the same name and queues"
                                .formatted(queue, refined, handler.getFirst().name(), types));
            }
            var all = events.definitions().stream()
                    .filter(it -> types.contains(it.name()))
                    .toList();
            var current = all.stream().filter(it -> !upcast.contains(it.type())).toList();
            var byDefault = current.size() == 1 ? current : List.<EventDefinition>of();
            all.stream()
                    .filter(it -> !refined.contains(it.name()) && !byDefault.contains(it))
                    .forEach(event -> names.selectors(event).forEach(it -> sources.add(source(event, queue, it))));
            byDefault.stream()
                    .filter(it -> !refined.contains(it.name()))
                    .forEach(event -> sources.add(source(event, queue, Routes.Selector.ALL)));
        });
        return sources;
    }

    private static Routes.Source source(EventDefinition event, String queue, Routes.Selector selector) {
        return new Routes.Source(event.name(), queue, null, selector, new Routes.Id.MessageId());
    }
}
