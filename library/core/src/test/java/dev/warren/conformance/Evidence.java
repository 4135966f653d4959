package dev.warren.conformance;

import dev.warren.conformance.Parcels.Parcel;
import dev.warren.internal.amqp.Definitions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;

/**
 * What shows that a feature has acted. The {@link Checker} alone would accept an option that does nothing, because
 * each parcel would still take effect once.
 */
final class Evidence {

    private record Proof(String description, Callable<Boolean> exists) {}

    private static final String BATCHES =
            "select transaction from effects where effect like 'HANDLER:%' group by transaction having count(*) > 1";
    private static final String STATUSES = "select distinct status from dead_letters where strpos(reason, ?) > 0";
    private static final String REPAIRED_SAGAS = """
            select key from warren_saga_audit join effects on effects.id::text = key
            where action = ? and effect like 'SAGA:%'""";

    /** The message that only this route could deliver. */
    final Map<Feature, UUID> sentByRoute = new EnumMap<>(Feature.class);

    private final FeatureSet features;
    private final ParcelSystem system;
    private final Observations observations;
    private final List<DeadLetterCase> cases;
    private final Parcel ordinary;
    private final Set<Feature> unproven = EnumSet.noneOf(Feature.class);

    /** @param ordinary a parcel of the first delivery that does not become a dead letter */
    Evidence(FeatureSet features, ParcelSystem system, List<DeadLetterCase> cases, Parcel ordinary) {
        this.features = features;
        this.system = system;
        this.cases = cases;
        this.ordinary = ordinary;
        observations = system.service.observations;
        features.features().stream().filter(features::acts).forEach(unproven::add);
    }

    /** Looks for evidence now, because a later stage such as a restore may remove it. */
    void collect() throws Exception {
        missing(EnumSet.allOf(Feature.class));
    }

    /** Describes the evidence that these features have lacked every time that it was collected, including now. */
    List<String> missing(Collection<Feature> wanted) throws Exception {
        var missing = new ArrayList<String>();
        for (Feature feature : unproven.stream().filter(wanted::contains).toList()) {
            Proof proof = proof(feature);
            if (proof.exists().call()) {
                unproven.remove(feature);
            } else {
                missing.add("%s: no evidence that %s".formatted(feature, proof.description()));
            }
        }
        return missing;
    }

    private Proof proof(Feature feature) {
        return switch (feature) {
            case ORDERED ->
                new Proof(
                        "each receiver held an event behind each dead letter",
                        () -> rows("select message_id from held_events").size()
                                >= Receiver.of(features).size() * cases.size());
            case DELAYED ->
                new Proof(
                        "an event stayed in the outbox while later ones with an earlier due time were handled",
                        () -> hasEffect(ordinary.id()) && !system.dueLater().isEmpty());
            case RECURRING -> noted(feature, "each schedule published one occurrence and stored the next");
            case DESTINATION ->
                new Proof(
                        "a parcel went through the existing exchange",
                        () -> system.published.stream()
                                .anyMatch(it -> it.getEnvelope().getExchange().equals(Parcels.EXISTING_EXCHANGE)));
            case PUBLISH_INTERCEPTOR ->
                new Proof(
                        "the broker got the interceptor's header",
                        () -> system.published.stream()
                                .anyMatch(it -> it.getProperties().getHeaders().containsKey("tenant")));
            case UNJOURNALLED_TYPE ->
                new Proof("the journal keeps other events but no parcels", () -> {
                    List<String> types = system.broker.bindingKeys(Definitions.JOURNAL);
                    return types.contains(Parcels.ERASED_TYPE) && !types.contains(system.service.sentType());
                });
            case SOURCE_QUEUE, SOURCE_EXCHANGE, LISTENER_QUEUE, ALIAS ->
                new Proof(
                        "a message took effect that no other route could deliver",
                        () -> sentByRoute.containsKey(feature) && hasEffect(sentByRoute.get(feature)));
            case UPCAST -> effect("the old version was converted", "% upcast%");
            case CATCH_UP ->
                new Proof(
                        "a parcel took effect that was published before the service had a queue",
                        () -> observations.isNoted(feature) && hasEffect(ordinary.id()));
            case NAMED_HANDLER ->
                new Proof(
                        "the handler was called under its name",
                        () -> system.consumers.hasCalled(Receiver.HANDLER.handlerName(features)));
            case NON_TRANSACTIONAL -> noted(feature, "the handler's thread held no database connection");
            case CONCURRENCY -> noted(feature, "two calls overlapped in one instance");
            case BATCH -> row("one transaction committed the effects of several messages", BATCHES);
            case RATE_LIMIT ->
                new Proof("the limit delayed a call", new RateLimits(features, observations)::haveDelayedCalls);
            case CIRCUIT_BREAKER -> noted(feature, "the breaker opened during the outage");
            case CONSUME_INTERCEPTOR -> effect("a call ran inside the interceptor", "% intercepted%");
            case RETRIES ->
                new Proof(
                        "a parcel took effect after it had failed in each receiver",
                        () -> Receiver.of(features).stream()
                                        .allMatch(it -> system.service.failures.hasFailed(it, ordinary))
                                && hasEffect(ordinary.id()));
            case SAGA -> effect("a saga ran to its end", "SAGA:%");
            case STORED_DECIDER -> effect("the decider published an event", "STORED_DECIDER:%");
            case DECIDER -> effect("the decider saved a state", "DECIDER:%");
            case ERASURE -> letters(feature, "the person's dead letters were deleted", List.of(), false);
            case JOURNAL_OFF ->
                new Proof(
                        "the broker has no journal",
                        () -> !system.broker.queues().contains(Definitions.JOURNAL));
            case SEPARATE_SCHEMA -> row("the inbox in the schema was used", "select 1 from warren.inbox limit 1");
            case SEVERAL_INSTANCES ->
                new Proof(
                        "both instances received parcels",
                        () -> observations.instances.stream()
                                        .filter(InstanceCalls::hasReceived)
                                        .map(it -> it.number)
                                        .distinct()
                                        .count()
                                == 2);
            case DIFFERENT_HANDLERS -> noted(feature, "the other instance kept its own events in order");
            case ROLLING_RELEASE -> noted(feature, "the new release kept its events in order through a rollback");
            case RECOVERY, DATABASE_RESTORE -> noted(feature, "a gap had missing events, and their recovery closed it");
            case PAUSE -> noted(feature, "messages waited for each receiver, and none was called");
            case RETRY_NOW -> noted(feature, "a retry started an hour early");
            case FORECAST -> noted(feature, "a forecast changed when the cause of the dead letters was fixed");
            case EDIT -> effect("a receiver got the edited body", "%: edited%");
            case REDRIVE, BULK_REDRIVE -> letters(feature, "the dead letters were handled", List.of("HANDLED"), true);
            case DISCARD -> letters(feature, "the dead letters were discarded", List.of("DISCARDED"), false);
            case RESTORE_DISCARDED ->
                letters(feature, "discarded dead letters were handled after all", List.of("HANDLED"), true);
            case SKIP_AWAITED ->
                new Proof(
                        "an ordered event took effect without its predecessor",
                        () -> hasEffect(caseOf(feature).second().id())
                                && !hasEffect(caseOf(feature).first().id()));
            case CANCEL_DELAYED -> noted(feature, "a cancellation removed a waiting event from the outbox");
            case DISMISS_GAP -> noted(feature, "a dismissal closed a gap");
            case SAGA_RETRY -> row("a retried saga ended", REPAIRED_SAGAS, "RETRY");
            case SAGA_SKIP -> row("a saga ended after a skipped step", REPAIRED_SAGAS, "SKIP");
            case SAGA_CANCEL -> row("a cancelled saga ended", REPAIRED_SAGAS, "CANCEL");
            case SAGA_MARK_COMPENSATED ->
                row("a saga ended after a step was marked as compensated", REPAIRED_SAGAS, "MARK_COMPENSATED");
        };
    }

    private Proof noted(Feature feature, String description) {
        return new Proof(description, () -> observations.isNoted(feature));
    }

    private Proof effect(String description, String pattern) {
        return row(description, "select id from effects where effect like ? limit 1", pattern);
    }

    private Proof row(String description, String query, Object... values) {
        return new Proof(description, () -> !rows(query, values).isEmpty());
    }

    /** Judges by the case in which this is the only action. */
    private Proof letters(Feature action, String description, List<String> statuses, boolean takesEffect) {
        UUID parcel = caseOf(action).first().id();
        return new Proof(
                description,
                () -> rows(STATUSES, parcel.toString()).equals(statuses) && hasEffect(parcel) == takesEffect);
    }

    private DeadLetterCase caseOf(Feature action) {
        return cases.stream()
                .filter(it -> it.actions().equals(FeatureSet.of(action)))
                .findFirst()
                .orElseThrow();
    }

    private boolean hasEffect(UUID id) throws SQLException {
        return !rows("select id from effects where id = ?", id).isEmpty();
    }

    private List<String> rows(String query, Object... values) throws SQLException {
        return system.database.select(query, values);
    }
}
