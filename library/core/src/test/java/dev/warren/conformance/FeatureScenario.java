package dev.warren.conformance;

import static dev.warren.conformance.Feature.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.warren.Warren;
import dev.warren.conformance.Parcels.Parcel;
import dev.warren.internal.spi.Operations;
import dev.warren.internal.spi.ScheduledEvents;
import dev.warren.messaging.database.Sql;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Sends the same parcels through all features of a set: they are published, lost and recovered, wait for a pause and an
 * outage, fail, become dead letters, are repaired, and are recovered again after a restore.
 */
final class FeatureScenario {

    /** Enough failures to open the circuit breaker in one of two instances. */
    private static final int CROWD = 20;

    private final FeatureSet features;
    private final ParcelSystem system;
    private final ParcelFailures failures;
    private final Operator operator;
    private final Expectations expectations;
    private final ParcelWorkload workload;
    private final GapActions gaps;
    private final Bursts bursts;
    private final List<DeadLetterCase> cases;

    /** The parcels that do not become dead letters. */
    private final List<Parcel> others = new ArrayList<>();

    private FeatureScenario(FeatureSet features, ParcelSystem system) {
        this.features = features;
        this.system = system;
        failures = system.service.failures;
        operator = new Operator(features, system);
        expectations = new Expectations(features, system, operator);
        workload = new ParcelWorkload(features, system, operator);
        gaps = new GapActions(features, system, expectations.live(), workload);
        bursts = new Bursts(features, system, operator);
        cases = DeadLetterCase.of(features);
    }

    /**
     * @throws AssertionError unless each parcel takes effect once or an operator has seen why it does not, and each
     *     feature has acted
     */
    static void run(FeatureSet features, Path mail) throws Exception {
        try (var database = ParcelSystem.newDatabase();
                var broker = ParcelSystem.newBroker();
                var system = new ParcelSystem(features, database, broker, mail)) {
            new FeatureScenario(features, system).run();
        }
    }

    private void run() throws Exception {
        List<Parcel> parcels = plan();
        var evidence = new Evidence(features, system, cases, others.getFirst());
        start();
        bursts.deliver(parcels, () -> deliver(parcels));
        if (features.has(CIRCUIT_BREAKER)) {
            endOutage();
        }
        expectations.handled(others);
        for (DeadLetterCase it : cases) {
            expectations.parked(it.first());
            expectations.handled(features.acts(ORDERED) ? List.of() : List.of(it.second()));
        }
        expectations.check("after the deliveries");
        operator.await(() -> evidence.missing(List.of(ORDERED)));
        evidence.collect();
        changeInstances();
        if (features.has(STORED_DECIDER) && features.hasAny(Decisions.SAGA_ACTIONS)) {
            requireNoRepairOfDecider(others.getFirst().person());
        }
        if (!cases.isEmpty()) {
            compareWithJournal("while dead letters are parked");
            new DeadLetterActions(expectations, cases).run();
            compareWithJournal("after the dead letters");
            operator.await(() -> evidence.missing(Decisions.LETTER_ACTIONS));
            evidence.collect();
        }
        loseParcels(parcels);
        if (features.has(CANCEL_DELAYED)) {
            cancel();
        }
        bursts.repeatUntilProven(evidence);
        if (features.hasAny(Decisions.PLAIN_JSON)) {
            evidence.sentByRoute.putAll(new RouteChecks(features, system, expectations, workload).run());
        }
        operator.await(() -> evidence.missing(features.features()));
        finish();
    }

    private List<Parcel> plan() {
        int persons =
                features.has(CIRCUIT_BREAKER) ? CROWD : features.hasAny(Bursts.NEED_WAITING_MESSAGES) ? Bursts.SIZE : 2;
        for (int i = 0; i < persons; i++) {
            others.add(ParcelWorkload.parcel(UUID.randomUUID(), 0));
        }
        for (Parcel first : List.copyOf(others.subList(0, 2))) {
            others.add(ParcelWorkload.parcel(first.person(), 1));
            requireOrder(first);
            if (features.has(RETRIES)) {
                failures.flaky.add(first.id());
            }
        }
        for (DeadLetterCase it : cases) {
            failures.rejected.add(it.first().id());
            if (!it.releasesSecond()) {
                requireOrder(it.first());
            }
        }
        if (features.has(RETRIES)) {
            failures.flaky.addAll(failures.rejected);
        }
        if (features.has(RETRY_NOW)) {
            failures.waitingForOperator.add(Receiver.SAGA);
        }
        failures.isPartnerDown = features.has(CIRCUIT_BREAKER);
        return Stream.concat(cases.stream().flatMap(DeadLetterCase::parcels), others.stream())
                .toList();
    }

    private void requireOrder(Parcel first) {
        if (features.acts(ORDERED)) {
            system.service.inOrder.put(first.person(), first);
        }
    }

    private void start() throws Exception {
        system.publishers.start();
        system.publishers.awaitBroker();
        if (features.hasAny(DESTINATION, PUBLISH_INTERCEPTOR)) {
            system.recordPublished();
        }
        if (features.has(DELAYED)) {
            // The other parcels are due so soon that a slow machine would hide a delay that does nothing.
            workload.publishAt(inAMonth(), system.publishers.first(), ParcelWorkload.parcel(UUID.randomUUID(), 0));
        }
        if (features.has(CATCH_UP)) {
            return;
        }
        if (system.consumers != system.publishers) {
            system.consumers.start();
            system.consumers.awaitBroker();
        }
        system.bindAlias();
        if (features.acts(DATABASE_RESTORE)) {
            gaps.backUp();
        }
    }

    private static Instant inAMonth() {
        return Instant.now().plus(Duration.ofDays(30));
    }

    private void deliver(List<Parcel> parcels) throws Exception {
        if (features.acts(RECOVERY)) {
            gaps.purge(parcels);
            gaps.recover(RECOVERY);
        } else {
            workload.publish(parcels);
        }
        if (features.has(CATCH_UP)) {
            assertThat(system.broker.queues()).doesNotContain(ParcelService.QUEUE);
            system.service.observations.note(CATCH_UP);
            system.consumers.start();
        }
    }

    /** Dead letters are parked and their successors held meanwhile. */
    private void changeInstances() throws Exception {
        if (system.consumers.other != null) {
            system.consumers.other.keepOrderThroughRestart(operator);
            expectations.check("after a restart beside another instance");
        }
        if (features.has(Feature.ROLLING_RELEASE)) {
            try (var release = new OtherInstance(Feature.ROLLING_RELEASE, system)) {
                release.start();
                release.keepOrderThroughRestart(operator);
                var parcels = Stream.generate(() -> ParcelWorkload.parcel(UUID.randomUUID(), 0))
                        .limit(2)
                        .toList();
                new ParcelWorkload(features.without(RECURRING), system, operator).publish(parcels);

                new Expectations(features.without(RECURRING), system, operator)
                        .live()
                        .handled(parcels);
                expectations.check("while both releases run");
            }
            expectations.check("after the rollback");
        }
    }

    private void endOutage() throws Exception {
        operator.await("the handler's breaker opens", () -> isOpen("handler "));
        if (features.acts(SAGA)) {
            operator.await("the effect's breaker opens", () -> isOpen("effect " + ParcelSaga.CALL));
        }
        system.service.observations.note(CIRCUIT_BREAKER);
        failures.isPartnerDown = false;
    }

    private boolean isOpen(String name) {
        return system.consumers.running.stream()
                .flatMap(it -> ((Map<?, ?>) it.health().get("circuitBreakers")).entrySet().stream())
                .anyMatch(it -> it.getKey().toString().startsWith(name)
                        && !it.getValue().equals("closed"));
    }

    private void requireNoRepairOfDecider(UUID key) {
        var sagas = system.consumers.last().sagas();
        String name = ParcelDeciders.NAME;
        for (Operator.Step action : List.<Operator.Step>of(
                () -> sagas.retry(name, key, "active", Operator.NAME),
                () -> sagas.skip(name, key, "active", "note", Operator.NAME),
                () -> sagas.cancel(name, key, "reason", Operator.NAME),
                () -> sagas.markCompensated(name, key, "active", "note", Operator.NAME))) {
            assertThatIllegalArgumentException().isThrownBy(action::run).withMessageContaining("hand-written decider");
        }
    }

    private void compareWithJournal(String stage) throws Exception {
        if (features.has(RECOVERY)) {
            gaps.recoverNothing(stage);
        }
    }

    private void loseParcels(List<Parcel> parcels) throws Exception {
        if (features.acts(DATABASE_RESTORE)) {
            failures.flaky.clear();
            gaps.restore();
            gaps.recover(DATABASE_RESTORE);
            // A restore undoes what the operator did, but the journal still has the erasures.
            expectations.handled(parcels);
            for (DeadLetterCase it : cases) {
                if (it.actions().has(ERASURE)) {
                    expectations.none(it.first());
                    expectations.none(it.second());
                }
            }
            expectations.check("after the recovery of a restore");
        }
        for (Feature loss : List.of(RECOVERY, DATABASE_RESTORE)) {
            if (features.has(loss) && !features.acts(loss)) {
                gaps.recoverAnother(loss);
            }
        }
        if (features.has(DISMISS_GAP)) {
            gaps.dismiss();
            compareWithJournal("after a dismissal");
        }
    }

    /** The successor of a cancelled parcel must not wait for it. */
    private void cancel() throws Exception {
        Warren warren = system.publishers.last();
        var scheduled = warren.unwrap(Operations.class).scheduledEvents();
        Parcel cancelled = ParcelWorkload.parcel(UUID.randomUUID(), 0);
        UUID id = workload.publishAt(inAMonth(), system.publishers.first(), cancelled);
        assertThat(system.dueLater()).contains(id.toString());
        assertThat(warren.<Boolean>transact(it -> scheduled.cancel(it, id))).isTrue();
        assertThat(system.dueLater()).as("the outbox after a cancellation").doesNotContain(id.toString());
        system.service.observations.note(CANCEL_DELAYED);
        if (features.has(RECURRING)) {
            var kind = ScheduledEvents.Kind.RECURRING;
            operator.await(
                    "an occurrence waits",
                    () -> !scheduled
                            .list(kind, ScheduledEvents.Position.START, 1)
                            .isEmpty());
            UUID occurrence = scheduled
                    .list(kind, ScheduledEvents.Position.START, 1)
                    .getFirst()
                    .id();
            assertThat(warren.<Boolean>transact(it -> scheduled.cancel(it, occurrence)))
                    .isFalse();
        } else {
            var next = List.of(ParcelWorkload.parcel(cancelled.person(), 1));
            workload.publish(next);
            expectations.live().handled(next);
            expectations.check("after a cancellation");
        }
    }

    private void finish() throws Exception {
        if (features.has(RECURRING)) {

            // A release without the schedules withdraws their next occurrences.
            system.publishers.start();
        }
        expectations.check("at the end");
        if (features.has(DELAYED)) {
            assertThat(system.dueLater()).as("the event that is due in a month").hasSize(1);
            Sql.update(
                    system.database.direct,
                    "delete from %s where id = ?::uuid".formatted(system.outbox()),
                    system.dueLater().getFirst());
        }
        operator.await(
                () -> system.database.select("select 'left in the outbox: ' || routing_key from " + system.outbox()));
        operator.await(() -> system.checker.leftOver(false));
        operator.await(() -> system.checker.wrongHealth(system.consumers.last(), false));
        // Unacknowledged messages show only when they have returned to their queue.
        system.consumers.close();
        assertThat(system.checker.leftOver(false)).isEmpty();
    }
}
