package dev.warren;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.EventClassCheck;
import dev.warren.internal.declarations.EventDefinition;
import dev.warren.internal.support.Routes;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Refuses a service whose description is incomplete or inconsistent. */
record DescriptionCheck(Description service) {

    /** @throws IllegalArgumentException if the codec would misread an event that the service consumes */
    void requireReadableEvents() {
        var routes = service.participant().routes();
        CheckedCodec checked = service.codec;
        if (checked.isCustom()) {
            if (!service.genericTypes.isEmpty()) {
                throw new IllegalArgumentException(
                        "An EventCodec would read %s without the type arguments. Use an event class that is not generic"
                                .formatted(service.genericTypes.values()));
            }
            return;
        }
        requireChosenMapper(routes);
        for (Class<?> event : service.consumed) {
            boolean isForeign = routes.hasSource(service.definition(event).name());
            Type type = service.genericTypes.getOrDefault(event, event);
            if (!checked.usesFramework(type, isForeign)) {
                EventClassCheck.consumed(checked, event, type);
            }
        }
        var written = service.published.stream()
                .filter(it -> !checked.usesFramework(it, service.routing.destinations.containsKey(it)))
                .toList();
        written.forEach(it -> EventClassCheck.requireContent(checked, it));
        written.forEach(it -> EventClassCheck.published(checked, it));
        service.published.stream()
                .filter(it -> !written.contains(it))
                .forEach(it -> checked.requireFrameworkContent(it, service.routing.destinations.containsKey(it)));
        service.routing.destinations.keySet().forEach(checked::publishesToExistingExchange);
        if (!routes.sources().isEmpty()) {
            checked.consumesExistingQueue();
        }
        written.stream()
                .filter(service.consumed::contains)
                .forEach(it ->
                        EventClassCheck.publishedAndConsumed(checked, it, service.genericTypes.getOrDefault(it, it)));
    }

    /** @throws IllegalStateException if the right mapper depends on other programs, and none is chosen */
    private void requireChosenMapper(Routes routes) {
        var fields = new ArrayList<String>();
        for (EventDefinition event : service.events().definitions()) {
            boolean isPublished = service.routing.destinations.containsKey(event.type());
            if (isPublished || routes.hasSource(event.name())) {
                Type type = service.genericTypes.getOrDefault(event.type(), event.type());
                fields.addAll(service.codec.disputedFields(type, isPublished));
            }
        }
        if (!fields.isEmpty()) {
            throw new IllegalStateException("""
                    Serde and Jackson encode %s differently. Set warren.json=default if the other publishers and \
                    consumers of these existing queues and exchanges use Jackson, or \
                    warren.json=application-for-existing if they use Serde. If this application has run before, it \
                    has used Serde, unless it comes from data format 8 or earlier""".formatted(String.join(", ", fields)));
        }
    }

    void requireHandlers() {
        var ofSagas = service.sagas.consumedByHandler();
        var handled = new HashSet<Class<?>>();
        ofSagas.values().forEach(handled::addAll);
        for (var handler : service.handlers) {
            if (ofSagas.containsKey(handler.name())) {
                throw new IllegalArgumentException(
                        "The handler name %s is used by a saga. Choose another name".formatted(handler.name()));
            }
            handled.add(handler.event());
        }
        service.ofReplacedListeners.stream().filter(it -> !handled.contains(it)).forEach(this::stopConsuming);
        for (Class<?> event : handled) {
            if (service.upcasts.containsKey(event)) {
                throw new IllegalArgumentException(
                        "%s is upcast to %s, so its handler would never be called. Remove the handler or the upcast"
                                .formatted(
                                        event.getName(), service.upcast(event).getName()));
            }
        }
        service.sagas.requireComplete(
                service.events(),
                service.handlers.stream().map(it -> it.event()).toList());
        requireErasure(service.declaredHandlers().stream()
                .anyMatch(it ->
                        service.privacy().endsWith(it.type()) && it.execution().transactional()));
        var without = service.names(Stream.concat(
                        service.consumed.stream().<Class<?>>map(service::upcast), service.retries.keySet().stream())
                .filter(event -> !handled.contains(event)));
        if (!without.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has no handler for %s. Add one with on(…), or start the service with a decider"
                            .formatted(service.name, without));
        }
    }

    private void stopConsuming(Class<?> event) {
        Predicate<Class<?>> isVersionOfIt = it -> service.upcast(it).equals(event);
        service.retries.remove(event);
        service.consumed.removeIf(isVersionOfIt);
        service.routing.sources.removeIf(it -> isVersionOfIt.test(it.event()));
    }

    private void requireErasure(boolean isHandled) {
        if (service.erasingEvent != null && !isHandled && !service.published.contains(service.erasingEvent)) {
            throw new IllegalArgumentException(
                    "%s would never erase a subject. Publish %s, or consume it in a transactional handler or a decider"
                            .formatted(service.name, service.erasingEvent.getName()));
        }
        service.newestTypes().forEach((old, newest) -> {
            if (service.privacy().endsWith(newest) && !service.privacy().endsWith(old)) {
                throw new IllegalArgumentException(
                        ("%s is upcast to %s, but would not erase its subject, because only the versions of that name do."
                                        + " Remove the upcast, and publish the erasing event from a handler of the old one")
                                .formatted(old, newest));
            }
        });
        service.erasureRules().ifPresent(ErasureRules::check);
    }

    void requireNoHandlers() {
        if (!service.sagas.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has sagas, so its decider cannot have its own table. Add the decider with saga(DeciderDefinition.of(…))"
                            .formatted(service.name));
        }
        requireErasure(service.consumed.contains(service.erasingEvent));
        if (!service.routing.sources.isEmpty()) {
            throw new IllegalArgumentException(
                    ("%s has a decider, which cannot consume from an existing queue or exchange. Use handlers, or give the"
                                    + " event an alias and bind the service's queue")
                            .formatted(service.name));
        }
        var handled = service.names(Stream.concat(
                service.handlers.stream().<Class<?>>map(HandlerBuilder::event), service.retries.keySet().stream()));
        if (!handled.isEmpty()) {
            throw new IllegalArgumentException(
                    ("%s has a decider, so it cannot also have handlers or retries for %s. Declare these "
                                    + "events with consumes(…) and handle them in the decider, or add the decider"
                                    + " with saga(DeciderDefinition.of(…))")
                            .formatted(service.name, handled));
        }
        if (!service.consumeInterceptors.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has a decider, but a ConsumeInterceptor runs only around handlers. Remove the interceptor"
                            .formatted(service.name));
        }
        var ordered = service.names(service.events().definitions().stream()
                .filter(EventDefinition::ordered)
                .map(EventDefinition::type));
        if (!ordered.isEmpty()) {
            throw new IllegalArgumentException(
                    ("%s has a decider, which does not support ordered events. Remove ordered = true from %s"
                                    + " and compare sequence numbers in the decider instead")
                            .formatted(service.name, ordered));
        }
    }
}
