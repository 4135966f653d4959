package dev.warren;

import dev.warren.internal.handlers.ListenerAttributes;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.health.Declared;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the listener methods that a framework has found into handlers. */
record ListenerHandlers(Description service) {

    /** @param replaced these get no handler, but count for the names of the others, which are stored */
    void addAll(List<ListenerDeclaration> listeners, List<ListenerDeclaration> replaced) {
        replaced.forEach(it -> service.ofReplacedListeners.addAll(it.signature().events()));
        for (var listener : listeners) {
            for (Class<?> event : listener.signature().events()) {
                long unnamed = Stream.concat(listeners.stream(), replaced.stream())
                        .filter(it -> it.signature().events().contains(event)
                                && nameOf(it).isEmpty())
                        .count();
                try {
                    add(listener, event, unnamed);
                } catch (IllegalArgumentException e) {
                    throw ListenerDeclaration.invalid(listener.name(), e);
                }
            }
        }
    }

    private <E> void add(ListenerDeclaration listener, Class<E> event, long unnamed) {
        service.listeners.put(event, listener.name());
        listener.signature().genericEvent().ifPresent(this::readAs);
        Consumer<HandlerBuilder<E>> configure = handler -> {
            configure(listener, handler);
            handler.hasImplicitName = nameOf(listener).isEmpty();
            if (handler.hasImplicitName) {
                handler.limits = handler.limits.sharedBy(listener);
            }
        };
        service.routing.temporaryQueues.putAll(listener.options().queues().temporary());
        if (!nameOf(listener).isEmpty()) {
            service.addHandler(nameOf(listener), event, configure);
        } else if (unnamed == 1) {
            service.addHandler(null, event, configure);
        } else {
            service.addHandler(safe(listener.name()) + suffix(event), event, configure);
        }
    }

    /** Returns the handler of each listener, so that a later release can tell a new name from a new listener. */
    static List<Declared> declarations(Description service) {
        return service.handlers.stream()
                .flatMap(handler -> Stream.ofNullable(handler.listener)
                        .map(it -> new Declared(
                                Declared.Kind.LISTENER,
                                it.name(),
                                service.definition(handler.event()).name(),
                                handler.storedName())))
                .toList();
    }

    /** Returns the given name, or one that follows from the listener's queues. It is stored, so it must never change. */
    private static String nameOf(ListenerDeclaration listener) {
        var queues = listener.options().queues().declared();
        if (!listener.options().name().isEmpty() || queues.isEmpty()) {
            return listener.options().name();
        }
        String name = queues.stream().sorted().collect(Collectors.joining("_")).replaceAll("[$#]\\{|}", "");
        if (HandlerBuilder.NAME.matcher(name).matches()) {
            return name;
        }
        String safe = safe(name);
        return "queue-" + safe.substring(0, Math.min(safe.length(), 100)) + "-" + Integer.toHexString(name.hashCode());
    }

    private void readAs(ParameterizedType event) {
        Type other = service.genericTypes.putIfAbsent((Class<?>) event.getRawType(), event);
        if (other != null && !other.getTypeName().equals(event.getTypeName())) {
            throw new IllegalArgumentException("one event cannot be read as both %s and %s. Use a class for each"
                    .formatted(other.getTypeName(), event.getTypeName()));
        }
    }

    /** Returns how the names end that Warren gives to several unnamed listeners of an event. */
    static String suffix(Class<?> type) {
        Event event = type.getAnnotation(Event.class);
        return safe("." + (event == null ? type.getSimpleName() : event.value()));
    }

    private static String safe(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]", "_");
    }

    private static void configure(ListenerDeclaration listener, HandlerBuilder<?> handler) {
        ListenerAttributes options = listener.options();
        if (options.transactional()) {
            handler.transactional((event, current) ->
                    listener.transaction().run(current.connection(), () -> listener.call(event, current::message)));
            listener.transaction().transactions().ifPresent(handler::transactions);
        } else {
            handler.nonTransactional(
                    (event, message) -> listener.transaction().runWithout(() -> listener.call(event, () -> message)));
        }
        if (options.queues().declared().isEmpty()) {
            handler.listener = listener;
        } else {
            listener.signature().requireNoReply();
            handler.queues(options.queues().names().toArray(String[]::new));
        }
        if (options.concurrency() != 0) {
            handler.concurrency(options.concurrency());
        }
        if (options.batchSize() != 1) {
            handler.batch(
                    options.batchSize(),
                    options.batchTime().orElseThrow(() -> new IllegalArgumentException("batchSize needs a batchTime")));
        }
        options.timeout().ifPresent(handler::timeout);
        options.ownRetries().ifPresent(handler::retries);
        handler.limits = options.limits();
    }
}
