package dev.warren.internal.handlers;

import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.BuildersKt;
import org.jspecify.annotations.Nullable;

/** Calls a Kotlin suspend function. This class is loaded only if the application has one. */
final class Coroutines {
    private Coroutines() {}

    /**
     * Blocks until the function has returned. It resumes on this thread, and so stays in the thread's transaction.
     *
     * @param arguments with a last element for the continuation
     */
    static @Nullable Object call(ListenerDeclaration.Invoker invoker, @Nullable Object[] arguments)
            throws InterruptedException {
        return BuildersKt.runBlocking(EmptyCoroutineContext.INSTANCE, (scope, continuation) -> {
            arguments[arguments.length - 1] = continuation;
            try {
                return invoker.invoke(arguments);
            } catch (Exception e) {
                throw Coroutines.<RuntimeException>undeclared(e);
            }
        });
    }

    @SuppressWarnings("unchecked") // Kotlin has no checked exceptions, and runBlocking throws this one again
    private static <T extends Exception> T undeclared(Exception failure) throws T {
        throw (T) failure;
    }
}
