package dev.warren.simulation;

import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the states of a saga definition that need no visit of their own. Not thread-safe. */
final class StepsKeys<T> {

    enum Reduction {
        /** Visits every distinct state, to test the others. */
        NONE,
        /** Skips a state that another one covers. */
        COVERED_STATES,
        /** Also treats all reasons for a failure as one; see {@link FailureReasons}. */
        COVERED_STATES_AND_REASONS
    }

    private record Situation(String step, StepState state, StepParticipant participant, boolean hasFailed) {}

    private record Part(Situation situation, int number, BitSet options) {}

    /** An odd factor keeps numbers distinct, and keeps the hash codes of their combinations from colliding. */
    private static final int SPREAD = 0x9E3779B9;

    private final Map<Object, Integer> numbers = new HashMap<>();
    private final Map<Object, Integer> bits = new HashMap<>();
    private final Map<Situation, Part> parts = new HashMap<>();
    private final Map<String, Part> lastParts = new HashMap<>();
    private final Reduction reduction;
    private final SearchBounds bounds;
    private final List<Class<?>> updates;
    private final boolean countsFaults;

    StepsKeys(SagaModel<T> model, SearchBounds bounds, Reduction reduction) {
        this.reduction = reduction;
        this.bounds = bounds;
        updates = List.copyOf(model.updates().keySet());
        countsFaults = !bounds.letsAllBeFaulty(model);
    }

    StateSpace.Key of(StepsWorld<T> world) {
        SagaState<T> saga = world.saga();
        var options = new BitSet();
        if (world.fault() != null || reduction == Reduction.NONE) {
            return new StateSpace.Key(
                    Arrays.asList(saga, world.participants(), world.record().withoutRequests(), world.fault()),
                    options);
        }
        List<Step<T>> steps = world.steps();
        boolean hasFailed = saga.reason() != null && saga.status() != SagaStatus.NOT_STARTED;
        var key = new char[2 * (steps.size() + 1)];
        int stored = 0;
        for (int index = 0; index < steps.size(); index++) {
            Step<T> step = steps.get(index);
            stored += saga.steps().containsKey(step.name()) ? 1 : 0;
            Part part = part(
                    step,
                    new Situation(
                            step.name(),
                            saga.step(step.name()),
                            world.participants().get(index),
                            hasFailed));
            put(key, index, part.number());
            options.or(part.options());
        }
        var others = new HashMap<String, StepState>();
        if (stored < saga.steps().size()) {
            others.putAll(saga.steps());
            steps.forEach(step -> others.remove(step.name()));
        }
        RunRecord record = world.record();
        Object reason = reduction == Reduction.COVERED_STATES ? saga.reason() : (Object) (saga.reason() != null);
        put(
                key,
                steps.size(),
                number(Arrays.asList(saga.status(), world.json(), reason, saga.ended(), others, record.finalEvents())));
        for (Class<?> update : updates) {
            addUnused(options, update, Collections.frequency(record.updates(), update), bounds.updates());
        }
        addUnused(options, "operator", record.operatorActions(), bounds.operatorActions());
        // A text is the most compact array with equals and hashCode, and a million keys have to fit in a test's heap.
        return new StateSpace.Key(new String(key), options);
    }

    /** A move leaves most steps as they were, and comparing their objects is much faster than hashing them. */
    @SuppressWarnings("ReferenceEquality")
    private Part part(Step<T> step, Situation now) {
        Part last = lastParts.get(step.name());
        if (last != null
                && last.situation().state() == now.state()
                && last.situation().participant() == now.participant()
                && last.situation().hasFailed() == now.hasFailed()) {
            return last;
        }
        Part known = parts.computeIfAbsent(now, it -> newPart(step, it));
        lastParts.put(step.name(), new Part(now, known.number(), known.options()));
        return known;
    }

    private Part newPart(Step<T> step, Situation situation) {
        StepKey key = StepKey.of(step, situation.state(), situation.participant(), situation.hasFailed(), countsFaults);
        var options = new BitSet();
        key.options().forEach(option -> options.set(bit(step.name(), option)));
        return new Part(situation, number(List.of(step.name(), key.facts())), options);
    }

    private void addUnused(BitSet options, Object owner, int used, int most) {
        for (int count = used; count < most; count++) {
            options.set(bit(owner, count));
        }
    }

    private int bit(Object owner, Object option) {
        return bits.computeIfAbsent(List.of(owner, option), it -> bits.size());
    }

    private int number(Object facts) {
        return numbers.computeIfAbsent(facts, it -> numbers.size() * SPREAD);
    }

    private static void put(char[] key, int index, int number) {
        key[2 * index] = (char) number;
        key[2 * index + 1] = (char) (number >>> Character.SIZE);
    }
}
