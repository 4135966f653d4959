package dev.warren.simulation;

import dev.warren.EventCodec;
import dev.warren.messaging.Decider;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.simulation.StepsKeys.Reduction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Runs the searches of one {@link SagaVerifier#verify()}. Not thread-safe. */
final class SagaSearch<T> {

    record Samples(
            SagaInput.Start start,
            List<Object> replies,
            Map<String, List<Object>> results,
            Set<String> earlySteps,
            boolean isCancelled) {}

    record Rules<T>(
            Invariants<T> invariants,
            Set<String> accepted,
            EventCodec codec,
            UnaryOperator<Decider<String, SagaState<T>, SagaInput, SagaCall>> mutation) {}

    private static final List<String> ASSUMPTIONS = List.of(
            "Each compensation undoes its step: the search checks when it is sent, and not what it means.",
            "A participant that refuses has done nothing for that attempt.",
            "A participant acts once on the attempts of one command or call, which all have the same id.",
            "A participant that takes effect after its compensation, or before it was asked, does answer.",
            "A participant that never replies remembers a compensation that overtakes its command.",
            "A compensation without compensatedOn(…) is carried out, as is any after one that was confirmed.",
            "One compensation undoes all earlier attempts, and is harmless if there is nothing to undo.");

    private final SagaDefinition<T> saga;
    private final SagaModel<T> model;
    private final Samples samples;
    private final Rules<T> rules;
    private final boolean mayBeCancelled;
    private long work;

    SagaSearch(SagaDefinition<T> saga, Samples samples, Rules<T> rules) {
        this.saga = saga;
        this.samples = samples;
        this.rules = rules;
        model = saga.model();
        mayBeCancelled = samples.isCancelled() || !model.cancellations().isEmpty();
    }

    Verification run(SearchBounds bounds, Budget budget, Reduction reduction) {
        try {
            return search(bounds, budget, reduction);
        } catch (Budget.ExceededException e) {
            DefinitionChecks.requireCompensations(model);
            throw new AssertionError(
                    "%s %s The saga's functions must also be pure.%n%s"
                            .formatted(
                                    e.getMessage(),
                                    advice(bounds, budget, reduction),
                                    Verification.describe(bounds.describe(model, mayBeCancelled), assumptions())),
                    e);
        }
    }

    /** Finds the widest bounds that fit half the work again. Those searches also reach faults that lie deeper. */
    private String advice(SearchBounds bounds, Budget budget, Reduction reduction) {
        String advice =
                "No lower bound lets it finish soon. Use samples with fewer items and alternatives, or raise maxStates(…).";
        work = budget.work() / 2;
        for (SearchBounds narrower : bounds.narrower(model)) {
            try {
                int states = search(narrower, budget.less(work), reduction).states();
                advice = "With %s, it is verified in %s states. Set that, or raise maxStates(…)."
                        .formatted(narrower.callsAfter(bounds), states);
            } catch (Budget.ExceededException tooWide) {
                break;
            }
        }
        return advice;
    }

    private Verification search(SearchBounds bounds, Budget budget, Reduction reduction) {
        SagaInput.Start start = samples.start();
        var decider = SagaDeciders.of(saga.limitRetries(bounds.retries()));
        var source = new StepAnswers.Source(decider, start, samples.replies(), samples.results());
        var data = new DataChecks(rules.codec(), new WorkMeter(model));
        var inputs = inputs(source, data);
        model.steps().forEach(source::answers);
        ReplySubjects.check(model, model.type().cast(start.data()), start.key(), samples.replies());
        DefinitionChecks.requireRemindersInTime(model);

        var instance = new InstanceSteps<>(decider, source, samples.earlySteps());
        var updates = new UpdateChecks<>(model, data, rules.accepted());
        var requests = new RequestChecks<>(model, instance, data, rules.accepted());
        var checks = new StepsSpace.Checks<>(
                new StepsChecks<>(model, rules.invariants()),
                new LoopChecks<>(new LoopRun.Setting<>(decider, instance, start.key(), inputs.updates()), data),
                new DeadEnds<>(rules.mutation().apply(DeadEnds.parking(decider)), instance, data, start.key()),
                new FailureReasons<>(model, rules.invariants()));
        var space = new StepsSpace<>(
                saga,
                bounds,
                inputs,
                new StepsDecisions<>(model, rules.mutation().apply(decider), requests, updates),
                new StepsKeys<>(model, bounds, reduction),
                checks);
        var limits = new ArrayList<>(bounds.describe(model, mayBeCancelled));
        var explorer = new Explorer<>("Saga " + saga.name(), space, limits, assumptions());
        var found = explorer.explore(budget);
        work += space.work();
        if (reduction == Reduction.COVERED_STATES_AND_REASONS
                && checks.reasons().mayMatter()) {
            return search(bounds, budget, Reduction.COVERED_STATES);
        }
        DefinitionChecks.requireCompensations(model);
        checks.loops().check(saga.name(), mayBeCancelled, rules.accepted());
        if (!checks.steps().hasCompleted()) {
            limits.add("The saga never completed within these bounds.");
        }
        checks.steps().neverRun().forEach(step -> limits.add("Step %s never ran with these samples.".formatted(step)));
        updates.withoutEffect()
                .forEach(event ->
                        limits.add("%s never changed the data with these samples.".formatted(event.getSimpleName())));
        limits.addAll(requests.warnings.found());
        return new Verification(
                found.name(), found.states(), found.transitions(), found.statesAtBound(), limits, found.assumptions());
    }

    private StepsSpace.Inputs inputs(StepAnswers.Source source, DataChecks json) {
        var cancellations = new ArrayList<>(source.inputs(model.cancellations().stream()));
        if (samples.isCancelled()) {
            cancellations.add(new SagaInput.Cancel(samples.start().key(), "cancelled"));
        }
        var updates = new ArrayList<SagaInput>();
        T data = model.type().cast(samples.start().data());
        model.updates()
                .forEach((type, update) -> updates.addAll(source.updates(
                        type, new UpdateSamples<>(data, samples.start().key(), update, json))));
        return new StepsSpace.Inputs(samples.start(), cancellations, updates);
    }

    private List<String> assumptions() {
        var all = new ArrayList<>(ASSUMPTIONS);
        if (model.steps().stream().anyMatch(it -> it.flow().is(Trait.PIVOT))) {
            all.add(
                    "From the pivot on, a participant refuses only if no attempt has taken effect, and then none does.");
        }
        if (model.steps().stream().anyMatch(it -> it.waits() && it.timeout() == null)) {
            all.add("The event for a step with noTimeout() does arrive.");
        }
        return all;
    }
}
