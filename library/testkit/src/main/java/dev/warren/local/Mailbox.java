package dev.warren.local;

import com.icegreen.greenmail.mail.MovingMessage;
import jakarta.mail.MessagingException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The newest mails, in memory. Thread-safe. */
final class Mailbox {
    /** In characters. HTML parts are large, so only the newest are kept. */
    static final int HTML_LIMIT = 2_000_000;

    private final int capacity;
    private final LinkedHashMap<Long, String> htmlParts = new LinkedHashMap<>();
    private long htmlLength;
    private final ArrayDeque<ReceivedMail> newestFirst = new ArrayDeque<>();
    private @Nullable MovingMessage last;
    private long total;

    Mailbox(int capacity) {
        this.capacity = capacity;
    }

    int capacity() {
        return capacity;
    }

    /** Called once per recipient, one message after the other, so a message that comes again is the last one. */
    synchronized void receive(MovingMessage message) throws MessagingException {
        if (message == last) {
            return;
        }
        last = message;
        newestFirst.addFirst(ReceivedMail.of(++total, message, Instant.now()));
        if (newestFirst.size() > capacity) {
            newestFirst.removeLast();
        }
        keepHtml(total, ReceivedMail.firstPart(message.getMessage(), "text/html"));
    }

    private void keepHtml(long id, String html) {
        if (html.isEmpty()) {
            return;
        }
        htmlParts.put(id, html);
        htmlLength += html.length();
        while (htmlParts.size() > 1 && (htmlLength > HTML_LIMIT || htmlParts.size() > capacity)) {
            htmlLength -= htmlParts.pollFirstEntry().getValue().length();
        }
    }

    /** Returns the HTML part of an email, if it has one that is still kept. */
    synchronized Optional<String> html(long id) {
        return Optional.ofNullable(htmlParts.get(id));
    }

    synchronized List<ReceivedMail> newest(int limit) {
        List<ReceivedMail> newest = new ArrayList<>(Math.min(limit, newestFirst.size()));
        for (Iterator<ReceivedMail> mails = newestFirst.iterator(); mails.hasNext() && newest.size() < limit; ) {
            newest.add(mails.next());
        }
        return newest;
    }

    synchronized long total() {
        return total;
    }
}
