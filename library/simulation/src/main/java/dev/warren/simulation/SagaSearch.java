package dev.warren.simulation;

import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.simulation.StepsKeys.Reduction;
import java.util.ArrayList;
import java.util.List;

/** Runs the searches of one {@link SagaVerifier#verify()}. Not thread-safe. */
final class SagaSearch<T> {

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
    private final SagaVerifier<T> given;
    private final boolean mayBeCancelled;
    private long work;

    SagaSearch(SagaVerifier<T> given) {
        this.given = given;
        saga = given.saga;
        model = saga.model();
        mayBeCancelled = given.isCancelled || !model.cancellations().isEmpty();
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
        SagaInput.Start start = given.start;
        var decider = SagaDeciders.of(saga.limitRetries(bounds.retries()));
        var source = new StepAnswers.Source(decider, start, given.replies, given.results);
        var data = new DataChecks(given.codec, new WorkMeter(model));
        var inputs = inputs(source, data);
        model.steps().forEach(source::answers);
        ReplySubjects.check(model, model.type().cast(start.data()), start.key(), given.replies);
        DefinitionChecks.requireRemindersInTime(model);

        var instance = new InstanceSteps<>(decider, source, given.earlySteps);
        var updates = new UpdateChecks<>(model, data, given.accepted);
        var requests = new RequestChecks<>(model, instance, data, given.accepted);
        var checks = new StepsSpace.Checks<>(
                new StepsChecks<>(model, given.invariants),
                new LoopChecks<>(new LoopRun.Setting<>(decider, instance, start.key(), inputs.updates()), data),
                new DeadEnds<>(given.mutation.apply(DeadEnds.parking(decider)), instance, data, start.key()),
                new FailureReasons<>(model, given.invariants));
        var space = new StepsSpace<>(
                saga,
                bounds,
                inputs,
                new StepsDecisions<>(model, instance, given.mutation.apply(decider), data, requests, updates),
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
        checks.loops().check(saga.name(), mayBeCancelled, given.accepted);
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
        if (given.isCancelled) {
            cancellations.add(new SagaInput.Cancel(given.start.key(), "cancelled"));
        }
        var updates = new ArrayList<SagaInput>();
        T data = model.type().cast(given.start.data());
        model.updates()
                .forEach((type, update) -> updates.addAll(
                        source.updates(type, new UpdateSamples<>(data, given.start.key(), update, json))));
        return new StepsSpace.Inputs(given.start, cancellations, updates);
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
