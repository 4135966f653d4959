package dev.warren.internal.consume;

import dev.warren.internal.connections.Failures;
import java.util.ArrayList;
import org.postgresql.util.PSQLException;

/** Formats stack traces for the log and for dead letters: bounded in size, and without the values of SQL statements. */
public final class StackTraces {

    public static final int LONGEST = 8_000;
    private static final int LONGEST_WRAPPER = 1_200;
    private static final int LONGEST_MESSAGE = 500;
    private static final int MOST_CAUSES = 4;

    private StackTraces() {}

    /** The root cause gets most of the room, because it shows where the failure began. */
    public static String of(Throwable failure) {
        var causes = new ArrayList<>(Failures.causes(failure));
        while (causes.size() > MOST_CAUSES) {
            causes.remove(1);
        }
        var text = new StringBuilder();
        for (int i = 0; i < causes.size(); i++) {
            Throwable cause = causes.get(i);
            int room = i == causes.size() - 1 ? LONGEST - text.length() : LONGEST_WRAPPER;
            text.append(frames((i == 0 ? "" : "\nCaused by: ") + heading(cause), cause.getStackTrace(), room));
        }
        return text.toString();
    }

    public static String of(Thread thread) {
        return frames("Thread " + thread.getName(), thread.getStackTrace(), LONGEST);
    }

    /** The driver quotes row values, which may be personal data, and its wrappers repeat them. */
    private static String heading(Throwable cause) {
        boolean quotesDatabase = Failures.causes(cause).stream().anyMatch(PSQLException.class::isInstance);
        String message = quotesDatabase ? Failures.reason(cause) : cause.getMessage();
        return message == null
                ? cause.getClass().getName()
                : cause.getClass().getName() + ": " + message.substring(0, Math.min(message.length(), LONGEST_MESSAGE));
    }

    private static String frames(String heading, StackTraceElement[] frames, int room) {
        var text = new StringBuilder(heading);
        for (int i = 0; i < frames.length; i++) {
            String frame = "\n\tat " + frames[i];
            String rest = "\n\t... " + (frames.length - i) + " more";
            if (text.length() + frame.length() + rest.length() > room) {
                return text.append(rest).toString();
            }
            text.append(frame);
        }
        return text.toString();
    }
}
