package dev.warren.edge.wire;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The memory that connections hold while the server waits for their clients, with a limit for all together. Thread-safe. */
final class WaitingBytes<C> {

    private final long limit;

    /** The connection that has gone longest without progress is the first. */
    private final SequencedMap<C, Long> held = new LinkedHashMap<>();

    private long total;

    WaitingBytes(long limit) {
        this.limit = limit;
    }

    /** Records what a connection now holds, and returns the other connections that must be closed to keep the limit. */
    synchronized List<C> set(C connection, long bytes) {
        Long before = held.remove(connection);
        total += bytes - (before == null ? 0 : before);
        if (bytes == 0) {
            return List.of();
        }
        var evicted = new ArrayList<C>();
        while (total > limit && !held.isEmpty()) {
            var oldest = held.pollFirstEntry();
            total -= oldest.getValue();
            evicted.add(oldest.getKey());
        }
        held.put(connection, bytes);
        return evicted;
    }
}
