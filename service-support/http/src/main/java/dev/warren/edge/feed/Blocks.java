package dev.warren.edge.feed;

import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalPosition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The wire format of the feed: server-sent events, as in the HTML standard. */
final class Blocks {

    /** A position as clients see it: {@code <offset>-<id of the event there>}. */
    private static final Pattern MARK =
            Pattern.compile("(0|[1-9][0-9]{0,17})-([0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})");

    /** Precedes the first entry of the journal. No entry has its id. */
    static final JournalPosition START = new JournalPosition(0, new UUID(0, 0).toString());

    static final String LIVE = notice("live", "LIVE", "The recent events end here");

    static final String RESET = notice(
            "reset",
            "NOT_KEPT",
            "The event in Last-Event-ID is no longer retained. The feed continues from the oldest retained event");

    private Blocks() {}

    /** A message without a UUID is no event. It gets an id from its content, so that a read can end at any entry. */
    static JournalPosition positionOf(JournalEntry entry) {
        return Ids.isId(entry.mark().id())
                ? entry.mark()
                : new JournalPosition(
                        entry.offset(), UUID.nameUUIDFromBytes(entry.body()).toString());
    }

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
        return ByteBuffer.allocate(head.length + data.length + 2)
                .put(head)
                .put(data)
                .put(new byte[] {'\n', '\n'})
                .array();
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
     * Its id lets a client resume from here, however old the last event that matched its filter is.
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

    /** A control event. It has no id, because a client cannot resume from it. */
    static String notice(String event, String code, String detail) {
        return "event: %s\ndata: {\"code\":\"%s\",\"detail\":\"%s\"}\n\n".formatted(event, code, detail);
    }
}
