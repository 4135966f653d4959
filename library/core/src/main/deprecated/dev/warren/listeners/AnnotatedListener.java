package dev.warren.listeners;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.Event;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.handlers.Completion;
import dev.warren.messaging.handlers.Listener;
import dev.warren.messaging.handlers.ListenerTransaction;
import dev.warren.messaging.handlers.Signature;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A bean method that handles an event, in any framework.
 *
 * @param name {@code bean.method}
 * @deprecated The starters no longer use it.
 */
@Deprecated
@API(status = INTERNAL)
public record AnnotatedListener(String name, List<Class<?>> parameters, ListenerOptions options, Invoker invoker) {

    /** Calls the method on its bean, and throws what the method throws. */
    @FunctionalInterface
    public interface Invoker {
        void invoke(Object[] arguments) throws Exception;
    }

    public AnnotatedListener {
        checkParameters(name, parameters);
    }

    /** @throws IllegalStateException if a listener cannot have these parameters */
    public static void checkParameters(String name, List<Class<?>> parameters) {
        if (parameters.size() != 1 && (parameters.size() != 2 || parameters.get(1) != MessageMetadata.class)) {
            throw invalid(
                    name,
                    new IllegalArgumentException("it must take one event, optionally followed by MessageMetadata"));
        }
    }

    /** Adds a handler for each listener. Pass all of an application's listeners, because their names depend on it. */
    public static void addAll(List<AnnotatedListener> listeners, WarrenBuilder service) {
        service.listeners(listeners.stream().map(AnnotatedListener::listener).toList());
    }

    /** Returns the error that stops the application from starting with this listener. */
    public static IllegalStateException invalid(String name, IllegalArgumentException reason) {
        return Listener.invalid(name, reason);
    }

    private Listener listener() {
        var signature = new Signature(
                parameters.stream().map(Signature.Parameter::of).toList(),
                void.class,
                new Completion(type -> false, result -> (Flow.Publisher<?>) result),
                Event.class);
        return new Listener(name, signature, options.attributes(), ListenerTransaction.usual(() -> {}), arguments -> {
            invoker.invoke(Stream.of(arguments).map(Objects::requireNonNull).toArray());
            return null;
        });
    }
}
