package dev.warren.simulation.generated;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All that the participants' tables show of one instance. The checks see nothing else.
 *
 * @param effects how often each request is in effect
 * @param sent the messages for the instance's key, in the order in which they were published
 */
record Evidence(
        Plan plan,
        Terms terms,
        Map<String, Long> effects,
        List<Received> received,
        List<Sent> sent,
        List<Ending> endings) {

    /** The kind of a {@link Sent} that stands for a call of {@code cancelOrPreventSaga}. */
    static final String CANCEL_CALL = "cancelSaga";

    /** The kind of a {@link Sent} that follows the calls of {@code startSaga}. */
    static final String STARTED = "startSaga";

    enum Kind {
        REQUEST,
        COMPENSATION,
        REMINDER
    }

    /**
     * @param id the message id or the idempotency key
     * @param at when the saga has sent it, or when a call has arrived
     */
    record Received(Kind kind, String step, String id, List<String> content, Instant at) {}

    /** The message has reached the queue between {@code publishedAt} and {@code queuedBy}. */
    record Sent(String kind, String value, Instant publishedAt, Instant queuedBy) {}

    record Ending(String failure, String voucher, Basket basket, Instant at) {
        boolean completed() {
            return failure == null;
        }
    }

    Ending ending() {
        return endings.getFirst();
    }

    Stream<Received> received(Kind kind) {
        return received.stream().filter(it -> it.kind() == kind && !it.step().equals(Plan.OWN));
    }

    Stream<Received> requests(String name) {
        return received(Kind.REQUEST).filter(it -> it.step().equals(name));
    }

    Stream<Received> requestsAfter(int stage) {
        return received(Kind.REQUEST).filter(it -> plan.stage(part(it)) > stage);
    }

    Part part(Received message) {
        return plan.part(message.step()).orElseThrow();
    }

    Stream<Sent> sent(String kind) {
        return sent.stream().filter(it -> it.kind().equals(kind));
    }

    /** Returns the messages that cancel this saga. */
    Stream<Sent> cancellations() {
        return Stream.concat(sent(CANCEL_CALL), sent("Cancelled").filter(it -> plan.has(Feature.CANCEL_EVENT)));
    }
}
