package dev.warren.messaging.handlers;

import dev.warren.messaging.MessageMetadata;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A bean method that handles events, in any framework.
 *
 * @param name {@code bean.method}
 */
@ApiStatus.Internal
public record Listener(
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
    }

    /** Returns the error that stops the application from starting with this listener. */
    public static IllegalStateException invalid(String name, IllegalArgumentException reason) {
        return new IllegalStateException(
                "Invalid @WarrenListener on %s: %s".formatted(name, reason.getMessage()), reason);
    }

    /** Calls the method on this thread, and blocks until its result is complete. */
    public void call(Object event, Supplier<MessageMetadata> message) throws Exception {
        signature.call(invoker, event, message);
    }
}
