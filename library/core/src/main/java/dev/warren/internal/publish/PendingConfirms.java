package dev.warren.internal.publish;

import com.rabbitmq.client.ConfirmListener;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.Tracing;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The messages of one channel between publish and confirm, by publish sequence number. Numbers start again on every
 * channel, so each channel has its own instance.
 *
 * <p>One thread publishes; the connection's thread confirms and returns. A return comes before the confirm of the same
 * message.
 */
public final class PendingConfirms implements ConfirmListener {

    /** Called once per message: sent means confirmed and not returned. */
    public interface ConfirmObserver {
        void landed(Message message, boolean sent);

        /** Called instead of {@link #landed} if no queue is bound for the message. */
        default void returned(Message message) {
            landed(message, false);
        }
    }

    private record Pending(Message message, long since, Span span) {}

    private final ConcurrentNavigableMap<Long, Pending> outstanding = new ConcurrentSkipListMap<>();

    /** The copies of a message for several queues share its id, and only some of them may be returned. */
    private record Copy(String messageId, String exchange, String routingKey) {}

    /** How often each copy or message id came back. */
    private final Map<Object, Integer> returned = new ConcurrentHashMap<>();

    private final int window;
    private final Semaphore permits;
    private final ConfirmObserver observer;
    private volatile long blockedAt = System.nanoTime();

    public PendingConfirms(int window, ConfirmObserver observer) {
        this.window = window;
        this.permits = new Semaphore(window);
        this.observer = observer;
    }

    /** Whether the next message must wait for a confirm. */
    public boolean isFull() {
        return permits.availablePermits() == 0;
    }

    /** Waits for room in the window, for a message that is then published. */
    public boolean board(long time, TimeUnit unit) throws InterruptedException {
        return permits.tryAcquire(time, unit);
    }

    /**
     * Called before the message is published: its confirm may come before the call that publishes it returns.
     *
     * @param span ends with the confirm
     */
    public void add(long number, Message message, Span span) {
        outstanding.put(number, new Pending(message, System.nanoTime(), span));
    }

    public void returned(String messageId) {
        returned.merge(messageId, 1, Integer::sum);
    }

    void returned(String messageId, String exchange, String routingKey) {
        returned.merge(new Copy(messageId, exchange, routingKey), 1, Integer::sum);
    }

    @Override
    public void handleAck(long number, boolean multiple) {
        settle(number, multiple, true);
    }

    @Override
    public void handleNack(long number, boolean multiple) {
        settle(number, multiple, false);
    }

    private void settle(long number, boolean multiple, boolean confirmed) {
        var landed = multiple ? outstanding.headMap(number, true).keySet() : Set.of(number);
        landed.forEach(each -> settleOne(each, confirmed));
    }

    private void settleOne(long number, boolean confirmed) {
        Pending pending = outstanding.remove(number);
        if (pending != null) {
            boolean wasReturned = wasReturned(pending.message());
            if (wasReturned) {
                observer.returned(pending.message());
            } else {
                observer.landed(pending.message(), confirmed);
            }
            permits.release();
            Tracing.end(pending.span(), wasReturned ? "returned" : confirmed ? null : "refused");
        }
    }

    private boolean wasReturned(Message message) {
        String id = String.valueOf(message.properties().getMessageId());
        return !returned.isEmpty()
                && (takeReturn(new Copy(id, message.exchange(), message.routingKey())) || takeReturn(id));
    }

    private boolean takeReturn(Object key) {
        boolean isBack = returned.containsKey(key);
        returned.computeIfPresent(key, (same, times) -> times == 1 ? null : times - 1);
        return isBack;
    }

    /** Removes a message that the client could not encode. */
    void withdraw(long number) {
        Pending pending = outstanding.remove(number);
        if (pending != null) {
            permits.release();
            Tracing.end(pending.span(), "refused");
        }
    }

    public int size() {
        return outstanding.size();
    }

    /** What is neither confirmed nor refused, in the order of publishing; to be asked for when the channel is gone. */
    public List<Message> unconfirmed() {
        outstanding.values().forEach(pending -> Tracing.fail(pending.span(), "unconfirmed"));
        return outstanding.values().stream().map(Pending::message).toList();
    }

    /** The broker takes nothing at the moment: no message is late because of that. */
    public void brokerIsBlocked() {
        blockedAt = System.nanoTime();
    }

    public void failIfOlderThan(Duration limit) throws TimeoutException {
        var first = outstanding.firstEntry();
        if (first == null) {
            return;
        }
        long now = System.nanoTime();
        if (now - first.getValue().since() > limit.toNanos() && now - blockedAt > limit.toNanos()) {
            throw new TimeoutException("no publisher confirm arrived within %s; %s messages are unconfirmed"
                    .formatted(limit, outstanding.size()));
        }
    }

    /** Whether all messages are confirmed or refused within the time. */
    public boolean isEmptyWithin(Duration time) throws InterruptedException {
        boolean empty = permits.tryAcquire(window, time.toNanos(), TimeUnit.NANOSECONDS);
        if (empty) {
            permits.release(window);
        }
        return empty;
    }
}
