package dev.warren.internal.requests;

import dev.warren.internal.amqp.Delivery;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The requests that await an answer: as many as allowed, each until its deadline. However one ends (answer, failure, deadline, the
 * caller's cancellation), nothing of it stays. Thread-safe; callers' code never runs on the broker's or the timer's thread.
 */
final class PendingRequests {

    /** @param line what the answer can come back on, and nothing else */
    private record Call(CompletableFuture<Delivery> reply, Object line) {}

    private final Map<String, Call> calls = new ConcurrentHashMap<>();
    private final int most;
    private final Semaphore free;
    private final AtomicLong late = new AtomicLong();

    PendingRequests(int most) {
        this.most = most;
        this.free = new Semaphore(most);
    }

    /**
     * Awaits one more answer.
     *
     * @param reader turns a reply into the answer, or throws what the caller is to see
     * @return fails with a {@link RequestException}; cancelled, it is forgotten
     */
    <A> CompletableFuture<A> await(
            String id, String what, Duration deadline, Object line, Function<Delivery, A> reader) {
        if (!free.tryAcquire()) {
            return CompletableFuture.failedFuture(new RequestException(
                    Reason.TOO_MANY,
                    ("%s was not sent: %s requests are already waiting for a reply, which is the limit set "
                                    + "by messaging.requests.outstanding")
                            .formatted(what, most)));
        }
        var answer = new CompletableFuture<A>();
        var reply = new CompletableFuture<Delivery>();
        calls.put(id, new Call(reply, line));
        reply.orTimeout(deadline.toMillis(), TimeUnit.MILLISECONDS)
                .whenCompleteAsync(
                        (delivery, failure) -> {
                            take(id);
                            try {
                                answer.complete(reader.apply(answered(delivery, failure, what, deadline)));
                            } catch (RuntimeException e) {
                                answer.completeExceptionally(e);
                            }
                        },
                        Thread::startVirtualThread);
        answer.whenComplete((it, failure) -> {
            take(id);
            // With it goes its timer.
            reply.cancel(false);
        });
        return answer;
    }

    private static Delivery answered(Delivery delivery, @Nullable Throwable failure, String what, Duration deadline) {
        return switch (failure) {
            case null -> delivery;
            case RequestException known -> throw known;
            default ->
                throw new RequestException(
                        Reason.TIMED_OUT, "%s received no reply within %s ms".formatted(what, deadline.toMillis()));
        };
    }

    /** Gives its place back, too: before whoever waits for the answer goes on and asks the next one. */
    private @Nullable Call take(@Nullable String id) {
        Call call = id == null ? null : calls.remove(id);
        if (call != null) {
            free.release();
        }
        return call;
    }

    void settle(Delivery reply) {
        Call call = take(reply.properties().getCorrelationId());
        if (call == null) {
            late.incrementAndGet();
        } else {
            call.reply().complete(reply);
        }
    }

    void fail(@Nullable String id, Reason reason, String detail) {
        Call call = take(id);
        if (call != null) {
            call.reply().completeExceptionally(new RequestException(reason, detail));
        }
    }

    /** Fails all whose answer can no longer come. */
    void failAll(@Nullable Object line, String detail) {
        calls.forEach((id, call) -> {
            if (call.line() == line) {
                fail(id, Reason.BROKER_AWAY, detail);
            }
        });
    }

    int count() {
        return most - free.availablePermits();
    }

    /** Answers that nobody awaited any more: too late, cancelled, or given twice. */
    long late() {
        return late.get();
    }
}
