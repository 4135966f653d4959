package dev.warren.conformance;

import dev.warren.conformance.Parcels.Parcel;
import dev.warren.messaging.NonRetryableException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Decides which calls of the application's code fail, in all instances. Thread-safe. */
final class ParcelFailures {

    /** The parcels whose first attempt fails in each receiver. */
    final Set<UUID> flaky = ConcurrentHashMap.newKeySet();

    /** The parcels that become dead letters. */
    final Set<UUID> rejected = ConcurrentHashMap.newKeySet();

    /** These have no retry schedule of their own, so they fail until an operator has started one of their retries. */
    final Set<Receiver> waitingForOperator = ConcurrentHashMap.newKeySet();

    /** The saga instances whose broken function an operator has fixed. */
    final Set<String> fixed = ConcurrentHashMap.newKeySet();

    final AtomicInteger calls = new AtomicInteger();

    /** Whether the system is down that the handler and the saga's effect call. */
    volatile boolean isPartnerDown;

    private final Set<List<?>> failed = ConcurrentHashMap.newKeySet();

    void callPartner() {
        if (isPartnerDown) {
            throw new IllegalStateException("the partner is down");
        }
    }

    void receive(Receiver receiver, Parcel parcel) {
        receive(receiver, parcel, false);
    }

    /** @param failsAgain a batch repeats a failed call without counting an attempt */
    void receive(Receiver receiver, Parcel parcel, boolean failsAgain) {
        // A redrive tries the saga's pure start function on a duplicate, so the saga counts its effect instead.
        calls.addAndGet(receiver == Receiver.SAGA ? 0 : 1);
        if (flaky.contains(parcel.id())
                && (failed.add(List.of(receiver, parcel.id()))
                        || failsAgain
                        || waitingForOperator.contains(receiver))) {
            throw new IllegalStateException("the attempt fails");
        }
        if (rejected.contains(parcel.id())) {
            throw new NonRetryableException(rejection(receiver) + " for " + parcel.id());
        }
    }

    boolean hasFailed(Receiver receiver, Parcel parcel) {
        return failed.contains(List.of(receiver, parcel.id()));
    }

    static String rejection(Receiver receiver) {
        return "rejected by " + receiver;
    }
}
