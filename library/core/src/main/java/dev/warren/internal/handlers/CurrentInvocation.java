package dev.warren.internal.handlers;

import org.jspecify.annotations.Nullable;

/** Provides the call of a handler that the current thread is in. */
public interface CurrentInvocation {

    /** Returns null outside a handler. */
    @Nullable
    Invocation get();
}
