package dev.warren.edge.logging;

import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps text from a client from starting a log line, moving a terminal's cursor or reversing the text that follows.
 *
 * @since 0.1.0
 */
public final class LogText {

    private LogText() {}

    /** Whether it is a control character, a line or paragraph separator, or a bidirectional embedding or isolate. */
    static boolean isUnsafe(int character) {
        return Character.isISOControl(character)
                || (character >= 0x2028 && character <= 0x202e)
                || (character >= 0x2066 && character <= 0x2069);
    }

    /** Replaces each unsafe character with a question mark. */
    public static String safe(CharSequence text) {
        var safe = new StringBuilder(text);
        for (int i = 0; i < safe.length(); i++) {
            if (isUnsafe(safe.charAt(i))) {
                safe.setCharAt(i, '?');
            }
        }
        return safe.toString();
    }

    /** Does the same in the messages of an exception, of its causes and of the exceptions that it has suppressed. */
    public static IThrowableProxy safe(IThrowableProxy thrown) {
        return new SafeThrowable(thrown);
    }

    private record SafeThrowable(IThrowableProxy thrown) implements IThrowableProxy {

        @Override
        public @Nullable String getMessage() {
            return thrown.getMessage() == null ? null : safe(thrown.getMessage());
        }

        @Override
        public @Nullable String getOverridingMessage() {
            return thrown.getOverridingMessage() == null ? null : safe(thrown.getOverridingMessage());
        }

        @Override
        public @Nullable IThrowableProxy getCause() {
            return thrown.getCause() == null ? null : safe(thrown.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            return Stream.ofNullable(thrown.getSuppressed())
                    .flatMap(Stream::of)
                    .map(SafeThrowable::new)
                    .toArray(IThrowableProxy[]::new);
        }

        @Override
        public String getClassName() {
            return thrown.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return thrown.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return thrown.getCommonFrames();
        }

        @Override
        public boolean isCyclic() {
            return thrown.isCyclic();
        }
    }
}
