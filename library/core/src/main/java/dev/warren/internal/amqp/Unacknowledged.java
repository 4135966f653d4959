package dev.warren.internal.amqp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of one connection that are not acknowledged, and the bytes that they have. A large one for which there is no room is withheld:
 * its consumer does not see it, and it is given back to its queue once there is room. One always has room, whatever its size. Thread-safe.
 */
final class Unacknowledged {

    /** So long room is kept for one that was given back; another instance may have got it. */
    private static final long ON_ITS_WAY_NANOS = 2_000_000_000L;

    record Place(int channel, long tag) {}

    private final long room;
    private final LongSupplier nanos;
    private final Map<Integer, NavigableMap<Long, Integer>> taken = new HashMap<>();
    private final Map<Place, Integer> withheld = new LinkedHashMap<>();
    private final Set<Integer> closing = new HashSet<>();
    private long held;
    private long comingBack;
    private long givenBackAt;
    private int lastTurn;

    Unacknowledged(long room, LongSupplier nanos) {
        this.room = room;
        this.nanos = nanos;
    }

    /** Whether a delivery has room and goes to its consumer; otherwise it is withheld, and its body need not be kept. */
    synchronized boolean take(Place place, int size, boolean again) {
        if (closing.contains(place.channel())) {
            // Nobody looks at it any more, and the broker has it back with the channel.
            return false;
        }
        if (isLarge(size)) {
            comingBack = again ? Math.max(0, comingBack - size) : comingBack();
            if (!fits(size)) {
                withheld.put(place, size);
                return false;
            }
            held += size;
            lastTurn = place.channel();
        }
        taken.computeIfAbsent(place.channel(), channel -> new TreeMap<>()).put(place.tag(), size);
        return true;
    }

    /** As {@link #take}, of a stream, to which nothing can be given back: waits for room. False if there is none in time. */
    synchronized boolean await(Place place, int size, long millis) throws InterruptedException {
        long until = nanos.getAsLong() + millis * 1_000_000;
        while (isLarge(size) && !fits(size) && !closing.contains(place.channel())) {
            long left = (until - nanos.getAsLong()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            wait(left);
        }
        take(place, size, true);
        return true;
    }

    /** Small ones always have room: orders must not wait until somebody's large ones are through. */
    private static boolean isLarge(int size) {
        return size > MessageSize.SMALL;
    }

    private boolean fits(int size) {
        return held + comingBack == 0 || held + comingBack + size <= room;
    }

    private long comingBack() {
        return nanos.getAsLong() - givenBackAt > ON_ITS_WAY_NANOS ? 0 : comingBack;
    }

    /**
     * Deliveries are settled by their consumer.
     *
     * @param multiple whether all before it on the channel are meant, too
     * @return the tags to settle one by one, if withheld ones are between them; empty if it can be said as it was
     */
    synchronized Optional<List<Long>> settle(Place upTo, boolean multiple) {
        var deliveries = taken.getOrDefault(upTo.channel(), new TreeMap<>());
        long last = multiple && upTo.tag() == 0 ? Long.MAX_VALUE : upTo.tag();
        var settled = multiple ? deliveries.headMap(last, true) : deliveries.subMap(last, true, last, true);
        boolean mixed = multiple
                && withheld.keySet().stream()
                        .anyMatch(place -> place.channel() == upTo.channel() && place.tag() <= last);
        Optional<List<Long>> tags = mixed ? Optional.of(List.copyOf(settled.keySet())) : Optional.empty();
        release(settled);
        settled.clear();
        return tags;
    }

    private void release(Map<Long, Integer> deliveries) {
        for (int size : deliveries.values()) {
            held -= isLarge(size) ? size : 0;
        }
        notifyAll();
    }

    /** Withheld deliveries for which there is room now, to be given back to their queues. */
    synchronized List<Place> giveBack() {
        if (withheld.isEmpty()) {
            return List.of();
        }
        comingBack = comingBack();
        var places = new ArrayList<Place>();
        for (var next = next(); next != null && fits(next.getValue()); next = next()) {
            withheld.remove(next.getKey());
            comingBack += next.getValue();
            givenBackAt = nanos.getAsLong();
            lastTurn = next.getKey().channel();
            places.add(next.getKey());
        }
        return places;
    }

    /** Channels take turns: dead letters are stored while there are more to come. Null if none is withheld. */
    private Map.@Nullable Entry<Place, Integer> next() {
        return withheld.entrySet().stream()
                .filter(it -> it.getKey().channel() != lastTurn)
                .findFirst()
                .or(() -> withheld.entrySet().stream().findFirst())
                .orElse(null);
    }

    /** A channel is being closed from here: what still comes on it is nobody's. */
    synchronized void closing(int channel) {
        closed(channel);
        closing.add(channel);
    }

    /** A channel is closed, and its number may be used again. */
    synchronized void closed(int channel) {
        closing.remove(channel);
        withheld.keySet().removeIf(place -> place.channel() == channel);
        var deliveries = taken.remove(channel);
        if (deliveries != null) {
            release(deliveries);
        }
    }

    synchronized long held() {
        return held;
    }
}
