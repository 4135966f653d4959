package dev.warren.internal.health;

import dev.warren.internal.health.Declared.Kind;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the other instances of the service have declared, at one time. Immutable.
 *
 * @param own what this instance declares
 * @param running what other running instances declare
 * @param lacking what other instances declare and this one does not, until it is replaced or counts as removed
 * @param removedBefore what no instance has declared since this time counts as removed
 * @param queued the latest declarations of the named handlers that this instance lacks and whose queues exist, even if
 *     they count as removed
 */
public record Peers(
        Set<Declared> own, Set<Declared> running, Set<Declared> lacking, Instant removedBefore, Set<Declared> queued) {

    public static final Peers NONE = new Peers(Set.of(), Set.of(), Set.of(), Instant.EPOCH);

    public Peers(Set<Declared> own, Set<Declared> running, Set<Declared> lacking, Instant removedBefore) {
        this(own, running, lacking, removedBefore, Set.of());
    }

    public Stream<Declared> lacking(Kind kind) {
        return lacking.stream().filter(it -> it.kind() == kind);
    }

    /** Like {@link #lacking(Kind)}, without the handlers that this instance has on another queue. */
    public Stream<Declared> otherHandlers(Kind kind) {
        return lacking(kind).filter(it -> own.stream().noneMatch(it::isSameHandler));
    }

    public boolean isRunning(Declared declared) {
        return running.contains(declared);
    }
}
