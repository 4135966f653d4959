package dev.warren.internal.listener;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.Event;
import dev.warren.HandlerBuilder;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.MessageMetadata;
import java.util.List;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bean method that handles events, in any framework.
 *
 * @param name {@code bean.method}
 */
@API(status = INTERNAL)
public record Listener(
        String name, Signature signature, Options options, ListenerTransaction transaction, Invoker invoker) {
    private static final Logger log = LoggerFactory.getLogger(Listener.class);

    /** The attributes of the listener's annotation. */
    public interface Options {
        /** Returns empty text if the listener has no name. */
        String name();

        boolean transactional();

        void applyTo(HandlerBuilder<?> handler);
    }

    /** Calls the method on its bean, and returns or throws what the method does. */
    @FunctionalInterface
    public interface Invoker {
        @Nullable
        Object invoke(@Nullable Object[] arguments) throws Exception;
    }

    /** Adds a handler for each listener. Pass all of an application's listeners, because their names depend on it. */
    public static void addAll(List<Listener> listeners, WarrenBuilder service) {
        for (var listener : listeners) {
            for (Class<?> event : listener.signature.events()) {
                long unnamed = listeners.stream()
                        .filter(it -> it.signature.events().contains(event)
                                && it.options.name().isEmpty())
                        .count();
                try {
                    listener.addTo(service, event, unnamed);
                } catch (IllegalArgumentException e) {
                    throw invalid(listener.name, e);
                }
            }
        }
    }

    /** Returns the error that stops the application from starting with this listener. */
    public static IllegalStateException invalid(String name, IllegalArgumentException reason) {
        return new IllegalStateException(
                "Invalid @WarrenListener on %s: %s".formatted(name, reason.getMessage()), reason);
    }

    private void addTo(WarrenBuilder service, Class<?> event, long unnamed) {
        service.listensTo(event, name);
        signature.genericEvent().ifPresent(service::readsAs);
        if (!options.name().isEmpty()) {
            service.handler(options.name(), event, this::configure);
        } else if (unnamed == 1) {
            service.handler(event, this::configure);
        } else {
            log.warn(
                    "{} is one of {} unnamed listeners for the same event, so Warren named it {}. Set "
                            + "@WarrenListener(name = …) on all of them except the one that was deployed first; "
                            + "otherwise a rolling release may call that listener twice for an event",
                    name,
                    unnamed,
                    derivedName(event));
            service.handler(derivedName(event), event, this::configure);
        }
    }

    private String derivedName(Class<?> type) {
        Event event = type.getAnnotation(Event.class);
        return (name + "." + (event == null ? type.getSimpleName() : event.value())).replaceAll("[^A-Za-z0-9._-]", "_");
    }

    private void configure(HandlerBuilder<?> handler) {
        if (options.transactional()) {
            handler.transactional(
                    (event, current) -> transaction.run(current.connection(), () -> call(event, current::message)));
            transaction.transactions().ifPresent(handler::transactions);
        } else {
            handler.nonTransactional((event, message) -> call(event, () -> message));
        }
        options.applyTo(handler);
    }

    /** Calls the method on this thread, and blocks until its result is complete. */
    public void call(Object event, Supplier<MessageMetadata> message) throws Exception {
        signature.call(invoker, event, message);
    }
}
