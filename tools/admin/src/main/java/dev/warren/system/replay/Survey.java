package dev.warren.system.replay;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Counts the selected events of a source before any is sent.
 *
 * @param read the number of messages that were examined
 * @param consumed how many of each type to send
 * @param notConsumed how many of each type were selected, but are not consumed by the target
 * @param oldest when the oldest event to send was published; null if there is none
 */
public record Survey(
        long read,
        Map<String, Long> consumed,
        Map<String, Long> notConsumed,
        @Nullable Instant oldest) {

    static Survey of(Source source, Selection selection, Target target) throws InterruptedException {
        var read = new AtomicLong();
        var oldest = new AtomicReference<Instant>();
        var consumed = new TreeMap<String, Long>();
        var notConsumed = new TreeMap<String, Long>();
        source.each(message -> {
            read.incrementAndGet();
            if (selection.includes(message)) {
                boolean isConsumed = target.consumes(message);
                (isConsumed ? consumed : notConsumed).merge(message.type(), 1L, Long::sum);
                message.at()
                        .filter(at -> isConsumed && (oldest.get() == null || at.isBefore(oldest.get())))
                        .ifPresent(oldest::set);
            }
        });
        return new Survey(read.get(), consumed, notConsumed, oldest.get());
    }

    /** Returns the number of events to send. */
    public long wanted() {
        return consumed.values().stream().mapToLong(Long::longValue).sum();
    }
}
