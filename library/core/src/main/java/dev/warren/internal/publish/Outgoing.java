package dev.warren.internal.publish;

import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.FailPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The committed messages that this instance is sending. It holds each once, until its row is deleted or it is left to
 * the outbox again. {@link Relay} takes them to RabbitMQ, and the simulation has its own subclass. Thread-safe.
 */
public abstract class Outgoing {

    /** Shared with the {@link OutboxSweep}, because new messages end its idle period. */
    final SweepSchedule sweeps = new SweepSchedule();

    private final int capacity;
    private final long room = MessageSize.room();

    /** @param takenAt by {@link System#nanoTime} */
    private record Held(int bytes, long takenAt) {
        static final Held ONLY_ID = new Held(0, 0);
    }

    private final Map<UUID, Held> held = new ConcurrentHashMap<>();

    private final AtomicLong large = new AtomicLong();
    private final AtomicLong small = new AtomicLong();
    private final LinkedBlockingDeque<Message> waiting = new LinkedBlockingDeque<>();
    private final BlockingQueue<Boolean> wakeUps = new ArrayBlockingQueue<>(1);
    private final ConcurrentLinkedQueue<UUID> confirmed = new ConcurrentLinkedQueue<>();
    private final Map<UUID, Duration> postponed = new ConcurrentHashMap<>();
    private final Map<UUID, String> unpublishable = new ConcurrentHashMap<>();

    /** @param capacity messages held in memory, beyond which they wait in the table for the sweep */
    protected Outgoing(int capacity) {
        this.capacity = capacity;
    }

    /** Queues messages that are committed to the outbox for {@link Relay#publishNext}. Never blocks. */
    public void send(List<Message> committed) {
        offer(committed);
        if (sweeps.messagesCommitted(this::isHalfEmpty)) {
            sweeps.startRound();
        }
    }

    /** Makes the sweep claim a committed message as soon as it is due, instead of at a regular poll. Never blocks. */
    public void sendAt(Instant due) {
        if (sweeps.claimAt(due)) {
            sweeps.startRound();
        }
    }

    /** Whether messages go out at this moment. */
    public abstract boolean isPublishing();

    /** Like {@link #isPublishing}, but also true while the first connection or a channel is being opened. */
    boolean isBrokerAvailable() {
        return isPublishing();
    }

    boolean holdsMessages() {
        return !held.isEmpty();
    }

    /** Messages that wait in memory to be published, while messages go out at all. */
    public int unpublished() {
        return isPublishing() ? waiting.size() : 0;
    }

    /** Returns the ids of the messages that this instance has taken over. */
    Set<UUID> heldIds() {
        return new HashSet<>(held.keySet());
    }

    public int room() {
        return Math.max(0, capacity - held.size());
    }

    /** How many bytes the large ones may have for which there is room; small ones have room of their own. */
    public long roomForLarge() {
        return Math.max(0, room - large.get());
    }

    /** Whether there is so much room that filling it is worth a look into the table. */
    public boolean isHalfEmpty() {
        return room() >= (capacity + 1) / 2 && roomForLarge() >= room / 2;
    }

    /** Takes over messages that are committed, as far as there is room in messages and in bytes. Those already held are skipped. */
    public void offer(List<Message> messages) {
        long now = System.nanoTime();
        for (Message message : messages) {
            if (held.size() >= capacity) {
                break;
            }
            int size = MessageSize.of(message.properties(), message.body());
            if (bytes(size).get() + size <= room && held.putIfAbsent(message.id(), new Held(size, now)) == null) {
                bytes(size).addAndGet(size);
                waiting.addLast(message);
            }
        }
        // Only now, so that the messages of one transaction leave in one write.
        if (!waiting.isEmpty()) {
            wake();
        }
    }

    /** Ends the current or the next wait in {@link #next}. */
    void wake() {
        wakeUps.offer(true);
    }

    private AtomicLong bytes(int size) {
        return size > MessageSize.SMALL ? large : small;
    }

    protected boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** The next message to publish, or null if none has come by the end of the wait. */
    protected @Nullable Message next(long millis) throws InterruptedException {
        wakeUps.poll(waiting.isEmpty() ? millis : 0, TimeUnit.MILLISECONDS);
        return waiting.pollFirst();
    }

    /** These were taken but not published for good: they come first again, in their order. */
    protected void takeBack(List<Message> messages) {
        messages.reversed().forEach(waiting::addFirst);
    }

    /** A message is with the broker for good, or is left to the outbox, where the sweep finds it. */
    protected void landed(Message message, boolean sent) {
        if (sent) {
            FailPoint.AFTER_CONFIRM.reached();
            // Its id is all that is left of it.
            release(held.replace(message.id(), Held.ONLY_ID));
            confirmed.add(message.id());
        } else {
            release(held.remove(message.id()));
        }
    }

    /** Leaves a message to the outbox, where no instance claims it until the delay and the claim age have passed. */
    void postpone(Message message, Duration delay) {
        release(held.replace(message.id(), Held.ONLY_ID));
        postponed.put(message.id(), delay);
    }

    /** Leaves a message to be moved to the dead letters. It is postponed as well, in case that fails. */
    void park(Message message, String reason) {
        postpone(message, RefusedDestinations.LONGEST_PAUSE);
        unpublishable.put(message.id(), reason);
    }

    /** Returns the messages postponed since the last call. The caller updates their rows and calls {@link #forget}. */
    public Map<UUID, Duration> takePostponed() {
        return take(postponed);
    }

    /** Returns the messages that the broker cannot take, with the reason. Call it before {@link #takePostponed}. */
    public Map<UUID, String> takeUnpublishable() {
        return take(unpublishable);
    }

    private static <T> Map<UUID, T> take(Map<UUID, T> all) {
        var taken = Map.copyOf(all);
        taken.keySet().forEach(all::remove);
        return taken;
    }

    private void release(@Nullable Held message) {
        if (message != null) {
            bytes(message.bytes()).addAndGet(-message.bytes());
        }
    }

    /** Leaves the messages that have waited in memory for at least this long to the outbox, and returns them. */
    List<Message> releaseWaiting(Duration age) {
        long takenBy = System.nanoTime() - age.toNanos();
        var released = new ArrayList<Message>();
        for (Message message : waiting) {
            Held entry = held.get(message.id());
            // The relay may take the message meanwhile, and then keeps it.
            if (entry != null && entry.takenAt() - takenBy <= 0 && waiting.removeFirstOccurrence(message)) {
                release(held.remove(message.id()));
                released.add(message);
            }
        }
        return released;
    }

    /** Messages that are with the broker for good since the last call; the caller deletes their rows. */
    public List<UUID> takeConfirmed() {
        var ids = new ArrayList<UUID>();
        for (UUID id = confirmed.poll(); id != null; id = confirmed.poll()) {
            ids.add(id);
        }
        return ids;
    }

    /** The rows of confirmed messages are deleted; called after the commit, so that no sweep offers them in between. */
    public void forget(List<UUID> deleted) {
        deleted.forEach(id -> release(held.remove(id)));
    }

    /**
     * Forgets every message that is not waiting, so that the sweep offers it again if it is still in the outbox. Call it
     * while nothing is in flight, after a failure that may have dropped a message or its confirm.
     */
    void forgetTaken() {
        var taken = new HashSet<>(held.keySet());
        waiting.forEach(message -> taken.remove(message.id()));
        forget(List.copyOf(taken));
    }
}
