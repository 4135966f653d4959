package dev.warren.conformance;

import static dev.warren.conformance.Feature.BATCH;
import static dev.warren.conformance.Feature.CONCURRENCY;
import static dev.warren.conformance.Feature.PAUSE;
import static dev.warren.conformance.Feature.RATE_LIMIT;
import static dev.warren.conformance.Feature.RECURRING;
import static dev.warren.conformance.Feature.SEVERAL_INSTANCES;

import dev.warren.conformance.Parcels.Parcel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes many parcels reach the handler at once, because batches, threads and limits act only on waiting messages. */
record Bursts(FeatureSet features, ParcelSystem system, Operator operator) {

    private static final Logger log = LoggerFactory.getLogger(Bursts.class);

    /** One of two instances gets more than a batch. */
    static final int SIZE = 2 * ParcelService.BATCH_SIZE + 2;

    static final Set<Feature> NEED_WAITING_MESSAGES = Set.of(CONCURRENCY, BATCH, RATE_LIMIT);

    /**
     * The broker may give all messages to one instance, or one at a time, and a paused decider still catches up. So
     * these features may have had no occasion to act.
     */
    private static final Set<Feature> REPEATABLE = Set.of(CONCURRENCY, BATCH, RATE_LIMIT, SEVERAL_INSTANCES, PAUSE);

    /** A blocked call keeps its inbox entries locked, which can block all threads that have copies of its messages. */
    private static final Duration LONGEST_CLOSED = Duration.ofSeconds(5);

    /** Runs the step that sends the parcels, and blocks the handler until they have accumulated in front of it. */
    void deliver(List<Parcel> parcels, Operator.Step step) throws Exception {
        Observations observations = system.service.observations;
        parcels.forEach(it -> observations.watch(it.id()));
        if (!features.hasAny(NEED_WAITING_MESSAGES)) {
            operator.whilePaused(step);
            return;
        }
        observations.closeGate();
        try {
            operator.whilePaused(step);
            operator.await(
                    "the handler is called",
                    () -> observations.instances.stream().anyMatch(InstanceCalls::isAtGate));
            Instant latest = Instant.now().plus(LONGEST_CLOSED);
            operator.await("the gate opens", () -> Instant.now().isAfter(latest) || haveAccumulated());
        } finally {
            observations.openGate();
        }
    }

    private boolean haveAccumulated() throws Exception {
        return (!features.has(CONCURRENCY) || system.service.observations.isNoted(CONCURRENCY))
                && system.database
                        .select("select id from outbox where exchange = 'shop.own' and said_at <= now()")
                        .isEmpty()
                && system.broker.backlog().isEmpty();
    }

    /** Sends more parcels while a feature lacks evidence that a burst can give, so that no timing fails the run. */
    void repeatUntilProven(Evidence evidence) throws Exception {
        // A new schedule needs a restart, after which the first instance may get all parcels again.
        FeatureSet direct = features.without(RECURRING);
        var workload = new ParcelWorkload(direct, system, operator);
        var expectations = new Expectations(direct, system, operator).live();
        operator.await(() -> {
            List<String> missing = evidence.missing(REPEATABLE);
            if (!missing.isEmpty()) {
                log.info("Sending another burst to {}, because of {}", features, missing);
                var parcels = Stream.generate(() -> ParcelWorkload.parcel(UUID.randomUUID(), 0))
                        .limit(SIZE)
                        .toList();
                // After a pause, the instance that resumes first may get all parcels.
                boolean needsPause = !evidence.missing(Set.of(PAUSE)).isEmpty();
                var sender = new Operator(needsPause ? features : features.without(PAUSE), system);
                new Bursts(features, system, sender).deliver(parcels, () -> workload.publish(parcels));
                expectations.handled(parcels);
                expectations.check("after another burst");
            }
            return evidence.missing(REPEATABLE);
        });
    }
}
