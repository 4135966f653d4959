package dev.warren.messaging.handlers;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Provides the call of a handler that the current thread is in. */
@ApiStatus.Internal
public interface CurrentInvocation {

    /** Returns null outside a handler. */
    @Nullable
    Invocation get();
}
