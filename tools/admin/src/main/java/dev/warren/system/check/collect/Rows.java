package dev.warren.system.check.collect;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Rows that are sorted by a key, and taken in partitions. For one thread. */
final class Rows<T, K> {

    /** PostgreSQL's order. Java treats the first bit as a sign. */
    static final Comparator<UUID> BY_ID = Comparator.comparing(UUID::getMostSignificantBits, Long::compareUnsigned)
            .thenComparing(UUID::getLeastSignificantBits, Long::compareUnsigned);

    private final Iterator<? extends T> rows;
    private final Function<? super T, K> key;
    private final Comparator<? super K> order;

    /** Rows that have been read, but not taken yet. */
    private final Deque<T> ahead = new ArrayDeque<>();

    Rows(Iterator<? extends T> rows, Function<? super T, K> key, Comparator<? super K> order) {
        this.rows = rows;
        this.key = key;
        this.order = order;
    }

    static <T> Rows<T, UUID> byId(Iterator<? extends T> rows, Function<? super T, UUID> id) {
        return new Rows<>(rows, id, BY_ID);
    }

    private boolean hasMore() {
        return !ahead.isEmpty() || rows.hasNext() && ahead.add(rows.next());
    }

    /** Returns the key of the next row, or null after the last. */
    @Nullable
    K next() {
        return hasMore() ? key.apply(ahead.getFirst()) : null;
    }

    /** Returns a key before which there are about so many rows, and at least one; null if fewer are left. */
    @Nullable
    K keyAfter(int count) {
        K first = next();
        while (ahead.size() <= count || order.compare(key.apply(ahead.getLast()), first) == 0) {
            if (!rows.hasNext()) {
                return null;
            }
            ahead.add(rows.next());
        }
        return key.apply(ahead.getLast());
    }

    /** Streams a value of each row with the next key. Read it to the end before taking other rows. */
    <V> Iterator<V> sharingKey(Function<? super T, V> value) {
        K key = next();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return hasMore() && order.compare(Rows.this.next(), key) == 0;
            }

            @Override
            public V next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return value.apply(ahead.removeFirst());
            }
        };
    }

    /** Takes all rows before this key, or all remaining rows if it is null. */
    List<T> until(@Nullable K bound) {
        var taken = new ArrayList<T>();
        while (hasMore() && (bound == null || order.compare(next(), bound) < 0)) {
            taken.add(ahead.removeFirst());
        }
        return taken;
    }
}
