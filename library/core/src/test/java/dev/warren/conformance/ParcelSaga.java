package dev.warren.conformance;

import static dev.warren.conformance.Feature.CIRCUIT_BREAKER;
import static dev.warren.conformance.Feature.RATE_LIMIT;
import static dev.warren.conformance.Feature.SAGA_CANCEL;
import static dev.warren.conformance.Feature.SAGA_MARK_COMPENSATED;
import static dev.warren.conformance.Feature.SAGA_RETRY;
import static dev.warren.conformance.Feature.SAGA_SKIP;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.warren.Sagas;
import dev.warren.WarrenBuilder;
import dev.warren.conformance.Parcels.Collected;
import dev.warren.conformance.Parcels.Delivered;
import dev.warren.conformance.Parcels.Parcel;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepBuilder;
import java.sql.SQLException;
import java.util.function.Predicate;

/** A saga that each parcel starts. Every instance needs each of the run's saga actions before it can end. */
final class ParcelSaga {

    static final String NAME = "delivery";
    static final String CALL = "weigh";

    private static final Effect.WithResult<Parcel, String> WEIGH = Effect.returning(CALL, String.class);
    private static final Effect<Parcel> RETURN = Effect.named("return");
    private static final Effect<Parcel> SCAN = Effect.named("scan");
    private static final Effect<Parcel> REFUSE = Effect.named("refuse");

    private final ParcelService service;
    private final FeatureSet features;
    private final ParcelFailures failures;

    ParcelSaga(ParcelService service) {
        this.service = service;
        features = service.features;
        failures = service.failures;
    }

    static String expectedEnd(FeatureSet features) {
        return features.hasAny(SAGA_CANCEL, SAGA_MARK_COMPENSATED) ? ", compensated" : "";
    }

    void addTo(WarrenBuilder instance, InstanceCalls calls) {
        var weigh = WEIGH.handledBy((parcel, key) -> {
            failures.calls.incrementAndGet();
            calls.enterEffect();
            failures.callPartner();
            return ParcelService.effect(Receiver.SAGA, parcel.note(), null, ParcelService.INTERCEPTED.get())
                    + (overtakes(parcel) ? ParcelService.OUT_OF_ORDER : "");
        });
        weigh = features.has(RATE_LIMIT) ? weigh.rateLimit(RateLimits.EFFECT_CALLS, RateLimits.EFFECT_PERIOD) : weigh;
        instance.saga(definition())
                .effect(features.has(CIRCUIT_BREAKER) ? weigh.circuitBreaker() : weigh)
                .effect(SCAN, (parcel, key) -> {})
                .effect(REFUSE, (parcel, key) -> refuse())
                .effect(RETURN, (parcel, key) -> {
                    if (features.has(SAGA_MARK_COMPENSATED)) {
                        refuse();
                    }
                });
    }

    /** The effect checks the order, because Warren may call the start function for an event that it then holds. */
    private boolean overtakes(Parcel parcel) throws SQLException {
        Parcel first = service.inOrder.get(parcel.person());
        if (first == null || parcel.number() == 0) {
            return false;
        }
        String query = "select from %s.warren_sagas where saga = ? and key = ?".formatted(service.schema());
        return Sql.select(service.mailbox, query, row -> true, NAME, first.id().toString())
                .isEmpty();
    }

    private SagaDefinition<Parcel> definition() {
        var saga = SagaDefinition.of(NAME, Parcel.class, Parcel::id)
                .erasedWith(Parcel::person)
                .startsOn(Parcel.class, parcel -> {
                    service.observations.firstSagaStart.compareAndSet(null, System.nanoTime());
                    failures.receive(Receiver.SAGA, parcel);
                    return parcel;
                })
                .step(
                        CALL,
                        step -> step.call(WEIGH, it -> it, Parcel::withNote)
                                .timeout(ofMinutes(5))
                                .retries(Retries.times(100, ofSeconds(1)))
                                .compensate(RETURN, it -> it)
                                .compensationRetries(Retries.NONE));
        if (features.has(SAGA_RETRY)) {
            saga = saga.step(
                    "retry",
                    step -> parksUnless(
                            step, it -> failures.fixed.contains(it.id().toString())));
        }
        if (features.has(SAGA_SKIP)) {
            saga = saga.step("skip", step -> parksUnless(step, it -> false));
        }
        if (features.has(SAGA_CANCEL)) {
            saga = saga.step("cancel", step -> step.completesOn(Collected.class).noTimeout());
        } else if (features.has(SAGA_MARK_COMPENSATED)) {
            saga = saga.step("fail", step -> step.call(REFUSE, it -> it).timeout(ofMinutes(5)));
        }
        return saga.onSuccess(Delivered.class, it -> new Delivered(it.id(), it.note()))
                .onFailure(Delivered.class, (it, reason) -> new Delivered(it.id(), it.note() + ", compensated"));
    }

    private static void parksUnless(StepBuilder<Parcel> step, Predicate<Parcel> isFixed) {
        step.call(SCAN, it -> it).timeout(ofMinutes(5)).when(parcel -> {
            if (!isFixed.test(parcel)) {
                throw new IllegalStateException("the condition is broken");
            }
            return true;
        });
    }

    private static void refuse() {
        throw new NonRetryableException("the partner refuses");
    }

    /** Takes the next action on each instance that waits for an operator. */
    void repair(Sagas sagas) throws SQLException {
        for (var group : sagas.waiting()) {
            boolean waits = group.status() == SagaStatus.PARKED || group.step().equals("cancel");
            if (!group.saga().equals(NAME) || !waits) {
                continue;
            }
            for (var instance : sagas.list(group, null, 1_000)) {
                switch (group.step()) {
                    case "retry" -> {
                        failures.fixed.add(instance.key());
                        sagas.retry(NAME, instance.key(), "retry", Operator.NAME);
                    }
                    case "skip" -> sagas.skip(NAME, instance.key(), "skip", "done by hand", Operator.NAME);
                    case "cancel" -> sagas.cancel(NAME, instance.key(), "never collected", Operator.NAME);
                    default -> sagas.markCompensated(NAME, instance.key(), CALL, "returned by hand", Operator.NAME);
                }
            }
        }
    }
}
