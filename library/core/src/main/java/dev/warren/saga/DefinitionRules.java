package dev.warren.saga;

import dev.warren.saga.StepFlow.Trait;
import java.util.HashSet;
import java.util.List;

/** The combinations of steps and events that a definition must not have, because their outcome would be unclear. */
record DefinitionRules<T>(SagaModel<T> saga) {

    /** @throws IllegalArgumentException for the first rule that the definition breaks */
    void check() {
        var names = new HashSet<String>();
        for (List<Step<T>> stage : saga.stages()) {
            for (Step<T> step : stage) {
                require(names.add(step.name()), "has two steps named " + step.name());
                checkPivot(step, stage.size());
                checkRecurring(step);
            }
        }
        saga.consumed().forEach(this::checkUses);
        require(
                saga.updates().keySet().stream()
                                .map(Class::getSimpleName)
                                .distinct()
                                .count()
                        == saga.updates().size(),
                "has two updates whose classes have the same simple name, under which they are stored. Rename one");
    }

    /** The rules that a later step could still satisfy. */
    void checkComplete() {
        var names = saga.steps().stream().map(Step::name).toList();
        saga.updateSteps()
                .forEach((event, steps) -> steps.forEach(step -> require(
                        names.contains(step),
                        "limits the update %s to step %s, but its steps are %s"
                                .formatted(event.getSimpleName(), step, names))));
        for (Step<T> step : saga.steps()) {
            require(
                    !step.flow().is(Trait.AFTER_PIVOT)
                            || step.compensation() == null
                            || step.flow().mayBeGivenUp(),
                    "would never compensate step %s, which follows the pivot. Remove its compensation"
                            .formatted(step.name()));
        }
    }

    private void checkPivot(Step<T> step, int inParallel) {
        var flow = step.flow();
        if (flow.is(Trait.PIVOT)) {
            require(!flow.is(Trait.AFTER_PIVOT), "has a second pivot, " + step.name());
            require(
                    inParallel == 1
                            && !flow.recurs()
                            && !flow.is(Trait.HAS_ALTERNATIVE)
                            && !flow.is(Trait.IS_ALTERNATIVE),
                    "has the pivot %s in parallel, in a list, in a loop or among alternatives. Make it a step of its own"
                            .formatted(step.name()));
        }
    }

    private void checkRecurring(Step<T> step) {
        var flow = step.flow();
        require(
                !flow.recurs() || step.action() != null || step.completedBy() == null,
                "cannot tell for which item or iteration step %s gets its event. Publish a command, or use updatesOn(…)"
                        .formatted(step.name()));
        if (flow.loop() != null) {
            require(
                    flow.items() == null && !flow.is(Trait.LOOP),
                    "has the list or loop %s inside a loop. Move it to a saga of its own".formatted(step.name()));
            require(
                    !flow.mayBeGivenUp() || step.compensation() == null,
                    "could not compensate a success of step %s that arrives in a later iteration. Move the step out of the loop"
                            .formatted(step.name()));
        }
    }

    /** Replies to commands are told apart by their cause. A start is told from a duplicate by the instance's status. */
    private void checkUses(Class<?> event) {
        long answers = 0;
        long waits = 0;
        for (Step<T> step : saga.steps()) {
            require(
                    !event.equals(step.completedBy()) || !step.failures().containsKey(event),
                    "both completes and fails step %s on %s".formatted(step.name(), event.getName()));
            long uses = step.replies().filter(event::equals).count();
            answers += step.action() == null ? 0 : uses;
            waits += step.action() == null ? uses : 0;
        }
        boolean starts = saga.starts().containsKey(event);
        boolean alsoCompletes =
                starts && saga.steps().stream().anyMatch(it -> it.action() == null && event.equals(it.completedBy()));
        boolean updates = saga.updates().containsKey(event);
        long uses = Math.min(answers, 1)
                + waits
                + (starts && !alsoCompletes && !updates ? 1 : 0)
                + (saga.cancellations().contains(event) ? 1 : 0)
                + (updates ? 1 : 0);
        require(
                uses == 1,
                "uses %s twice, so a duplicate could be taken for the other use. Use two event types"
                        .formatted(event.getName()));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException("Saga %s %s".formatted(saga.name(), otherwise));
        }
    }
}
