package dev.warren.messaging.encoding;

import org.jetbrains.annotations.ApiStatus;

/** Lets a codec find out whether this thread is reading a message of another service. */
@ApiStatus.Internal
public final class MessageSource {
    public static final ThreadLocal<Boolean> IS_OTHER_SERVICE = ThreadLocal.withInitial(() -> false);

    private MessageSource() {}
}
