package dev.warren.conformance;

import static dev.warren.conformance.Feature.*;

import dev.warren.conformance.Decision.CannotMeet;
import dev.warren.conformance.Decision.RefusedAction;
import dev.warren.conformance.Decision.RefusedAtStartup;
import dev.warren.conformance.Decision.Works;
import dev.warren.conformance.Decision.WorksWithout;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The decision for each pair of features. The first rule that names a pair decides it. Every list names its features,
 * so a new feature has no decisions until it is added here.
 */
final class Decisions {

    static final Set<Feature> SOURCES = EnumSet.of(SOURCE_QUEUE, SOURCE_EXCHANGE, LISTENER_QUEUE);
    static final Set<Feature> PLAIN_JSON = union(SOURCES, of(ALIAS));
    static final Set<Feature> HANDLER_OPTIONS =
            of(NAMED_HANDLER, NON_TRANSACTIONAL, CONCURRENCY, BATCH, RATE_LIMIT, CIRCUIT_BREAKER);
    static final Set<Feature> SAGA_ACTIONS = of(SAGA_RETRY, SAGA_SKIP, SAGA_CANCEL, SAGA_MARK_COMPENSATED);
    static final Set<Feature> LETTER_ACTIONS = of(FORECAST, EDIT, REDRIVE, BULK_REDRIVE, DISCARD, RESTORE_DISCARDED);
    static final Set<Feature> GAPS = of(RECOVERY, DATABASE_RESTORE, DISMISS_GAP);

    private static final Set<Feature> NO_JOURNAL = of(UNJOURNALLED_TYPE, JOURNAL_OFF);
    private static final Set<Feature> PUBLISHING =
            of(ORDERED, DELAYED, RECURRING, DESTINATION, PUBLISH_INTERCEPTOR, UNJOURNALLED_TYPE, JOURNAL_OFF);
    private static final Set<Feature> ARRIVAL = union(PLAIN_JSON, of(UPCAST, CATCH_UP));
    private static final Set<Feature> CONSUMERS =
            union(HANDLER_OPTIONS, of(CONSUME_INTERCEPTOR, RETRIES, SAGA, STORED_DECIDER, DECIDER));
    private static final Set<Feature> DEPLOYMENT =
            of(SEPARATE_SCHEMA, SEVERAL_INSTANCES, Feature.DIFFERENT_HANDLERS, Feature.ROLLING_RELEASE);
    private static final Set<Feature> REPAIRS =
            union(LETTER_ACTIONS, SAGA_ACTIONS, of(ERASURE, PAUSE, RETRY_NOW, SKIP_AWAITED));

    private static final Map<Pair, Decision> DECISIONS = new HashMap<>();

    static {
        refusals();
        surprises();
        separatePaths();
        var onTheWay = union(PUBLISHING, ARRIVAL, CONSUMERS, DEPLOYMENT, GAPS, REPAIRS);
        decide(onTheWay, onTheWay, new Works());
        decide(of(CANCEL_DELAYED), union(PUBLISHING, DEPLOYMENT), new Works());
    }

    private Decisions() {}

    static Optional<Decision> find(Pair pair) {
        return Optional.ofNullable(DECISIONS.get(pair));
    }

    static Decision get(Pair pair) {
        return find(pair).orElseThrow(() -> new IllegalStateException("Add a decision for " + pair + " to Decisions"));
    }

    private static void refusals() {
        refuse(of(ORDERED), union(SOURCES, of(DESTINATION)), "plain JSON messages carry no order");
        refuse(of(BATCH), of(NON_TRANSACTIONAL), "cannot use batches, because it has no transaction");
        refuse(of(BATCH), of(RATE_LIMIT, CIRCUIT_BREAKER), "cannot use batches with a rate limit or a circuit breaker");
        refuse(of(DECIDER), of(ORDERED), "does not support ordered events");
        refuse(of(DECIDER), of(SOURCE_QUEUE, SOURCE_EXCHANGE), "cannot consume from an existing queue or exchange");
        refuse(of(DECIDER), union(HANDLER_OPTIONS, of(LISTENER_QUEUE)), "cannot also have handlers");
        refuse(of(DECIDER), of(CONSUME_INTERCEPTOR), "a ConsumeInterceptor runs only around handlers");
        refuse(of(DECIDER), of(SAGA, STORED_DECIDER), "has sagas, so its decider cannot have its own table");
        decide(of(STORED_DECIDER), SAGA_ACTIONS, new RefusedAction("a hand-written decider has no steps"));
        decide(of(CANCEL_DELAYED), of(RECURRING), new RefusedAction("only a release removes a recurring event"));
    }

    private static void surprises() {
        suspend(ORDERED, of(DELAYED, RECURRING), "Publisher.storeUntil names no predecessors");
        suspend(ORDERED, of(ALIAS), "the messages of other publishers name no predecessors");
        suspend(PUBLISH_INTERCEPTOR, of(RECURRING), "Repeats stores an occurrence without the interceptors");
        suspend(UNJOURNALLED_TYPE, of(JOURNAL_OFF), "without a journal, no type is kept in it");
        for (Feature saga : List.of(SAGA, STORED_DECIDER)) {
            suspend(saga, of(CATCH_UP), "DeciderRoute passes no replayed event to a saga");
        }
        for (Feature gap : GAPS) {
            suspend(gap, union(NO_JOURNAL, PLAIN_JSON, of(DESTINATION)), "the gap reports the events as unknown");
        }
        for (Feature gap : List.of(RECOVERY, DATABASE_RESTORE)) {
            suspend(gap, of(CATCH_UP), "a recovery delivers only what was published after the first start");
        }
    }

    private static void separatePaths() {
        apart(of(DELAYED), of(RECURRING), "an outbox row is stored either by publishAt or by Repeats");
        apart(NO_JOURNAL, union(PLAIN_JSON, of(DESTINATION)), "the journal is bound only to Warren's exchanges");
        apart(
                of(CATCH_UP),
                union(NO_JOURNAL, PLAIN_JSON, of(DESTINATION)),
                "CatchUp reads only the journal, which these messages never enter");
        apart(of(CATCH_UP), of(DISMISS_GAP), "GapWatch compares nothing until the one catch-up has ended");
        apart(of(CATCH_UP), SAGA_ACTIONS, "a replayed event starts and changes no instance");
        apart(
                of(LISTENER_QUEUE),
                union(SAGA_ACTIONS, of(SAGA, STORED_DECIDER, SOURCE_EXCHANGE)),
                "Router gives a handler with queues their messages only, and gives them to nothing else");
        apart(of(STORED_DECIDER), of(CONSUME_INTERCEPTOR), "SagaEngine intercepts only the starts and calls of steps");
        apart(of(DECIDER), SAGA_ACTIONS, "a service with such a decider cannot have sagas");
        apart(
                of(SKIP_AWAITED),
                union(PLAIN_JSON, of(DELAYED, RECURRING, DESTINATION)),
                "these messages are never named as a predecessor, so no event waits for them");
        apart(of(SKIP_AWAITED), of(DECIDER), "such a decider cannot have ordered events, so it holds none");
        apart(
                of(DISCARD, SKIP_AWAITED),
                SAGA_ACTIONS,
                "a discarded or skipped event has reached no instance, and these actions need a stored one");
        apart(
                of(DISMISS_GAP),
                union(
                        SAGA_ACTIONS,
                        of(NON_TRANSACTIONAL, CONCURRENCY, BATCH, RATE_LIMIT, CIRCUIT_BREAKER, CONSUME_INTERCEPTOR),
                        of(RETRIES, RETRY_NOW, PAUSE, ERASURE),
                        of(EDIT, REDRIVE, BULK_REDRIVE, DISCARD, RESTORE_DISCARDED)),
                "a gap has only events that are in no table of the service, and a dismissal delivers none of them");
        apart(
                of(CANCEL_DELAYED),
                union(ARRIVAL, CONSUMERS, GAPS, REPAIRS),
                "an event can be cancelled only while it has never left the outbox");
    }

    private static void refuse(Set<Feature> these, Set<Feature> those, String words) {
        decide(these, those, new RefusedAtStartup(words));
    }

    private static void suspend(Feature suspended, Set<Feature> by, String reason) {
        decide(of(suspended), by, new WorksWithout(suspended, reason));
    }

    private static void apart(Set<Feature> these, Set<Feature> those, String reason) {
        decide(these, those, new CannotMeet(reason));
    }

    private static void decide(Set<Feature> these, Set<Feature> those, Decision decision) {
        for (Feature one : these) {
            those.stream().filter(it -> it != one).forEach(it -> DECISIONS.putIfAbsent(Pair.of(one, it), decision));
        }
    }

    private static Set<Feature> of(Feature... features) {
        return EnumSet.copyOf(List.of(features));
    }

    @SafeVarargs
    private static Set<Feature> union(Set<Feature>... sets) {
        var all = EnumSet.noneOf(Feature.class);
        for (Set<Feature> set : sets) {
            all.addAll(set);
        }
        return all;
    }
}
