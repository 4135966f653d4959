package dev.warren.internal.handlers;

import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bean method that handles events, in any framework.
 *
 * @param name {@code bean.method}
 */
public record ListenerDeclaration(
        String name,
        Signature signature,
        ListenerAttributes options,
        ListenerTransaction transaction,
        Invoker invoker) {
    /** Calls the method on its bean, and returns or throws what the method does. */
    @FunctionalInterface
    public interface Invoker {
        @Nullable
        Object invoke(@Nullable Object[] arguments) throws Exception;

        /** Runs one whole call, which includes the wait for an asynchronous result. */
        default void around(Object event, Supplier<MessageMetadata> message, ConsumeInterceptor.Next call)
                throws Exception {
            call.proceed();
        }
    }

    /** Returns the error that stops the application from starting with this listener. */
    public static IllegalStateException invalid(String name, IllegalArgumentException reason) {
        return new IllegalStateException(
                "Invalid @WarrenListener on %s: %s".formatted(name, reason.getMessage()), reason);
    }

    /**
     * Returns the listeners that would get one message.
     *
     * @param queue null if the caller has named none
     * @throws IllegalArgumentException if that depends on the queue, or no listener of the event has this queue
     */
    public static List<ListenerDeclaration> receiving(
            List<ListenerDeclaration> all, Class<?> event, @Nullable String queue) {
        var listeners = all.stream()
                .filter(it -> it.signature().events().contains(event))
                .toList();
        var queues = listeners.stream()
                .map(it -> it.options().queues().names())
                .distinct()
                .toList();
        if (queue == null ? queues.size() > 1 : listeners.stream().noneMatch(it -> it.consumes(queue))) {
            throw new IllegalArgumentException(
                    "The listeners of %s have the queues %s. Name one in deliverFrom(…), or \"\" for the listeners without queues"
                            .formatted(event.getName(), queues));
        }
        return listeners.stream()
                .filter(it -> queue == null || it.consumes(queue))
                .toList();
    }

    private boolean consumes(String queue) {
        return queue.isEmpty()
                ? options.queues().names().isEmpty()
                : options.queues().names().contains(queue);
    }

    /** Calls the method on this thread, and blocks until its result is complete. */
    public void call(Object event, Supplier<MessageMetadata> message) throws Exception {
        invoker.around(event, message, () -> signature.call(invoker, event, message));
    }
}
