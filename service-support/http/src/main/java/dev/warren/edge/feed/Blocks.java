package dev.warren.edge.feed;

import dev.warren.edge.problem.ProblemException;
import dev.warren.internal.journal.JournalPosition;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What goes over the wire, in the form of the HTML standard's server-sent events. Pure. */
final class Blocks {

    /** A place in the journal as readers know it: {@code <offset>-<id of the event there>}. */
    private static final Pattern MARK =
            Pattern.compile("(0|[1-9][0-9]{0,17})-([0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})");

    /** Precedes the first entry of the journal. No entry has its id. */
    static final JournalPosition START = new JournalPosition(0, new UUID(0, 0).toString());

    static final String LIVE = notice("live", "LIVE", "The recent events end here");

    private Blocks() {}

    static String text(JournalPosition mark) {
        return mark.offset() + "-" + mark.id();
    }

    /** @throws ProblemException 400 {@code INVALID_VALUE} */
    static JournalPosition mark(String parameter, String text) {
        var parts = MARK.matcher(text);
        if (!parts.matches()) {
            throw ProblemException.invalid(
                    parameter, text, "must be the unmodified id of an event received from this feed");
        }
        return new JournalPosition(Long.parseLong(parts.group(1)), parts.group(2));
    }

    /** @param type and data without line breaks */
    static byte[] event(JournalPosition mark, String type, byte[] data) {
        byte[] head = "id: %s\nevent: %s\ndata: ".formatted(text(mark), type).getBytes(StandardCharsets.UTF_8);
        byte[] block = new byte[head.length + data.length + 2];
        System.arraycopy(head, 0, block, 0, head.length);
        System.arraycopy(data, 0, block, head.length, data.length);
        block[block.length - 1] = '\n';
        block[block.length - 2] = '\n';
        return block;
    }

    /** Returns the JSON in the result of {@link #event}. */
    static String data(byte[] event) {
        return new String(event, StandardCharsets.UTF_8).split("\ndata: ", 2)[1].strip();
    }

    /** The first thing that a reader is sent. */
    static String hello(long retryMillis) {
        return "retry: " + retryMillis + "\n: here\n\n";
    }

    /**
     * No event, but a sign of life. Whoever comes back goes on from here, however long ago the last event was that it wanted.
     *
     * @param passed null if there was none yet
     */
    static String heartbeat(@Nullable JournalPosition passed) {
        return passed == null ? ": here\n\n" : ": here\nid: " + text(passed) + "\n\n";
    }

    /** A heartbeat for clients that ignore the id of a block without data. */
    static String position(JournalPosition passed) {
        return "id: " + text(passed) + "\n" + notice("position", "POSITION", "Resume from this event's id");
    }

    /** What the feed says of itself. It has no id, so that it is no place to come back to. */
    static String notice(String event, String code, String detail) {
        return "event: %s\ndata: {\"code\":\"%s\",\"detail\":\"%s\"}\n\n".formatted(event, code, detail);
    }
}
