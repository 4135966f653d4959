package dev.warren.conformance;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** What the application's code and the operator have seen in a run, as far as no table shows it. Thread-safe. */
final class Observations {

    /** One for each start of a consuming instance. */
    final List<InstanceCalls> instances = new CopyOnWriteArrayList<>();

    /** The {@link System#nanoTime} at which the first saga instance began to start. No effect is called before it. */
    final AtomicReference<Long> firstSagaStart = new AtomicReference<>();

    private final Set<Feature> noted = ConcurrentHashMap.newKeySet();
    private final Set<UUID> watched = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    /** Records that the caller has seen what {@link Evidence} describes for the feature. */
    void note(Feature feature) {
        noted.add(feature);
    }

    boolean isNoted(Feature feature) {
        return noted.contains(feature);
    }

    InstanceCalls ofNewInstance(int number) {
        var calls = new InstanceCalls(number, this);
        instances.add(calls);
        return calls;
    }

    /** Only the first call for a watched parcel is evidence, because a later one may be the dry run of a forecast. */
    void watch(UUID parcel) {
        watched.add(parcel);
    }

    boolean isFirstCall(UUID parcel) {
        return watched.remove(parcel);
    }

    /** Blocks the handler's calls until {@link #openGate}. */
    void closeGate() {
        gate = new CompletableFuture<>();
    }

    void openGate() {
        gate.complete(true);
    }

    void passGate() {
        gate.join();
    }
}
