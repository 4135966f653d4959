package dev.warren.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Warren;
import dev.warren.conformance.Parcels.Parcel;
import dev.warren.conformance.Workload.Round;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** Tells the {@link Checker} which effects and parked dead letters must exist at this point of a run, and no others. */
record Expectations(FeatureSet features, ParcelSystem system, Operator operator) {

    private static final Round ROUND = Round.BEFORE_FAULT;
    private static final String ACTIVE_SAGAS =
            "select 'a saga waits in ' || step from warren_sagas where saga = ? and step is not null";
    private static final String WAITING_RETRIES =
            "select 'a message waits for ' || routing_key from outbox where exchange = 'shop.own'";

    void handled(Collection<Parcel> parcels) throws SQLException {
        for (Parcel parcel : parcels) {
            none(parcel);
            for (Receiver receiver : Receiver.of(features)) {
                handledBy(receiver, parcel);
            }
        }
    }

    /** Returns the expectations for parcels that are published after a catch-up. */
    Expectations live() {
        return new Expectations(features.without(Feature.CATCH_UP), system, operator);
    }

    /** Returns the expectations for parcels that Warren has not published. */
    Expectations withoutHeaders() {
        return new Expectations(features.without(Feature.PUBLISH_INTERCEPTOR), system, operator);
    }

    void handledBy(Receiver receiver, Parcel parcel) throws SQLException {
        add(parcel.id(), system.service.expectedEffect(receiver, parcel, features.acts(Feature.PUBLISH_INTERCEPTOR)));
    }

    void parked(Parcel parcel) throws SQLException {
        none(parcel);
        for (Receiver receiver : Receiver.of(features)) {
            add(parcel.id(), ParcelFailures.rejection(receiver));
        }
    }

    void none(Parcel parcel) throws SQLException {
        Sql.update(system.database.direct, "delete from expected where id = ?", parcel.id());
    }

    void add(UUID id, String effect) throws SQLException {
        Sql.update(system.database.direct, "insert into expected values (?, ?, ?)", id, effect, ROUND.name());
    }

    /** Unlike {@link #check}, it accepts a dead letter whose erasure is still in the publisher's outbox. */
    void awaitEffects() throws Exception {
        operator.await(() -> system.checker.missing(ROUND));
    }

    /** Waits until all that is expected has happened and the service is idle, and fails if anything else has happened. */
    void check(String stage) throws Exception {
        try {
            operator.await(() -> system.checker.missing(ROUND));
            // Warren.awaitIdle asks the broker 40 times a second, so the cheap queries come first.
            operator.await(() -> system.database.select(ACTIVE_SAGAS, ParcelSaga.NAME));
            operator.await(() -> system.database.select(WAITING_RETRIES));
            operator.await(this::pending);
            operator.await(() -> system.database.select(ACTIVE_SAGAS, ParcelSaga.NAME));
            operator.await(() -> system.checker.missing(ROUND));
        } catch (AssertionError e) {
            throw new AssertionError(stage + ": " + e.getMessage(), e);
        }
        var violations = new ArrayList<>(system.checker.violations(features.acts(Feature.ORDERED)));
        // Two instances can call a non-transactional handler at once for two copies of a message.
        if (features.has(Feature.NON_TRANSACTIONAL) && features.has(Feature.SEVERAL_INSTANCES) && hasCopies()) {
            violations.removeIf(it -> it.startsWith("repeated: " + Receiver.HANDLER));
        }
        assertThat(violations).as(stage).isEmpty();
    }

    private boolean hasCopies() {
        return !features.has(Feature.LISTENER_QUEUE)
                && Decisions.PLAIN_JSON.stream().filter(features::has).count() > 1;
    }

    /** It waits only briefly, because the service may need the operator before it can be idle. */
    private List<String> pending() throws InterruptedException {
        try {
            for (Warren instance : system.consumers.running) {
                instance.awaitIdle(Duration.ofSeconds(1));
            }
            return List.of();
        } catch (IllegalStateException notIdle) {
            return List.of(String.valueOf(notIdle.getMessage()));
        }
    }
}
