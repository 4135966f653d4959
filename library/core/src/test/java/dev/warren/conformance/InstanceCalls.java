package dev.warren.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** The calls of the application's code in one instance, between a start and a stop. Thread-safe. */
final class InstanceCalls {

    /** 0 for the first of the instances that run together, and 1 for the second. */
    final int number;

    private final Observations observations;
    private final AtomicInteger atGate = new AtomicInteger();
    private final List<Long> handlerTimes = new ArrayList<>();
    private final List<Long> effectTimes = new ArrayList<>();
    private volatile boolean hasReceived;

    InstanceCalls(int number, Observations observations) {
        this.number = number;
        this.observations = observations;
    }

    /** Blocks while the gate is closed. */
    void enterHandler(UUID parcel) {
        if (observations.isFirstCall(parcel)) {
            hasReceived = true;
            addTime(handlerTimes);
        }
        if (atGate.incrementAndGet() > 1) {
            observations.note(Feature.CONCURRENCY);
        }
        try {
            observations.passGate();
        } finally {
            atGate.decrementAndGet();
        }
    }

    void enterDecider(UUID parcel) {
        if (observations.isFirstCall(parcel)) {
            hasReceived = true;
        }
    }

    void enterEffect() {
        addTime(effectTimes);
    }

    private synchronized void addTime(List<Long> times) {
        times.add(System.nanoTime());
    }

    /** Returns the {@link System#nanoTime} of the first call for each watched parcel, in ascending order. */
    synchronized List<Long> handlerTimes() {
        return List.copyOf(handlerTimes);
    }

    /** Returns the {@link System#nanoTime} of each call of the saga's effect, in ascending order. */
    synchronized List<Long> effectTimes() {
        return List.copyOf(effectTimes);
    }

    /** Returns whether the handler or the decider was the first to get a watched parcel. */
    boolean hasReceived() {
        return hasReceived;
    }

    boolean isAtGate() {
        return atGate.get() > 0;
    }
}
