package dev.warren.simulation.generated;

import static java.time.Duration.ofMillis;

import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.generated.Messages.Ended;
import dev.warren.simulation.generated.Messages.Undo;
import dev.warren.simulation.generated.Plan.Change;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** Turns a plan into the definition of one release. */
record Definition<T extends Order>(Plan plan, Family family, Release<T> release) {

    static final String RENAMED = "new-";

    SagaDefinition<T> build() {
        String name = plan.name();
        var saga = SagaDefinition.of(name, release.data(), Order::key)
                .onSuccess(Ended.class, it -> new Ended(it.key(), name, null, it.voucher(), it.basket()))
                .onFailure(Ended.class, (it, reason) -> new Ended(it.key(), name, reason, it.voucher(), it.basket()));
        if (plan.has(Feature.ONLY_COMPENSATES)) {
            saga = saga.step(
                    Plan.OWN, s -> s.compensate(Undo.class, it -> new Undo(it.key(), name, Plan.OWN, List.of())));
        }
        for (List<Part> stage : plan.stages()) {
            saga = add(saga, stage);
        }
        if (release.addsStep()) {
            saga = add(saga, List.of(plan.added()));
        }
        for (Feature extra : plan.extras()) {
            saga = addEvent(saga, extra);
        }
        return saga;
    }

    private SagaDefinition<T> addEvent(SagaDefinition<T> saga, Feature extra) {
        Function<Note, T> start = it -> release.order().apply(it.key());
        BiFunction<T, Note, T> update =
                (it, note) -> release.data().cast(it.with(it.basket().withUpdate(note.value())));
        return switch (extra) {
            case START_EVENT -> saga.startsOn(family.type("Begun"), start);
            case CANCEL_EVENT -> saga.cancelsOn(family.type("Cancelled"));
            case UPDATE -> saga.updatesOn(family.type("Repriced"), update);
            case ORDERED_UPDATE -> saga.updatesOn(family.type("Revised"), update);
            case EXTENDING_UPDATE -> saga.updatesOn(family.type("Extended"), update);
            case STARTING_UPDATE -> RecentApi.startsAndUpdatesOn(saga, family.type("Offered"), start, update);
            case LIMITED_UPDATE ->
                RecentApi.updatesDuring(
                        saga,
                        family.type(release.bid()),
                        update,
                        plan.stages().get(plan.biddingStage()).stream()
                                .map(this::name)
                                .toList());
            default -> saga;
        };
    }

    private SagaDefinition<T> add(SagaDefinition<T> before, List<Part> stage) {
        var saga = before;
        for (Part part : stage) {
            saga = makes(Change.RENAMED_STEPS) ? saga.renamedStep(part.name(), name(part)) : saga;
        }
        Part first = stage.getFirst();
        if (first.isSleep()) {
            var sleeping = first.action() == Part.Action.SLEEP
                    ? saga.sleep(name(first), it -> Terms.of(it.key()).nap())
                    : saga.sleepUntil(name(first), Order::wakesAt);
            return first.isConditional() ? RecentApi.when(sleeping, Order::wantsExtras) : sleeping;
        }
        return switch (first.shape()) {
            case LIST -> addList(saga, first);
            case LOOP -> addLoop(saga, first);
            case ALTERNATIVE -> addAlternatives(saga, first);
            case PLAIN, CONTINUES_ON_TIMEOUT, PIVOT ->
                saga.parallel(steps -> stage.forEach(part -> steps.step(name(part), s -> describe(s, part))));
        };
    }

    private SagaDefinition<T> addList(SagaDefinition<T> saga, Part part) {
        return saga.<String>forEach(name(part), it -> it.basket().items(), it -> it, s -> {
            if (part.isConditional()) {
                s.when(it -> it.data().wantsExtras());
            }
            steps(part)
                    .describe(
                            s,
                            it -> it.data(),
                            it -> part.name() + "[" + it.item() + "]",
                            (it, receipt) -> it.with(with(it.data(), receipt)));
        });
    }

    private SagaDefinition<T> addLoop(SagaDefinition<T> saga, Part part) {
        Function<T, Integer> iterations = it -> (int)
                it.basket().receipts().stream().filter(part.name()::equals).count();
        Predicate<T> continues = it -> iterations.apply(it) < part.requests().size();
        String loop = "loop-" + part.name();
        var looping = (makes(Change.REPLACED_LOOPS) ? saga.removedStep(loop) : saga)
                .repeat(makes(Change.REPLACED_LOOPS) ? RENAMED + loop : loop, continues, body -> {
                    var asking = body.step(
                            name(part),
                            s -> steps(part)
                                    .describe(
                                            s,
                                            it -> it,
                                            it -> part.requests().get(iterations.apply(it)),
                                            (it, receipt) -> with(with(it, receipt), part.name())));
                    return part.retries() > 0 ? asking.sleep("rest-" + part.name(), ofMillis(200)) : asking;
                });
        return part.isConditional() ? RecentApi.when(looping, Order::wantsExtras) : looping;
    }

    private SagaDefinition<T> addAlternatives(SagaDefinition<T> saga, Part part) {
        var first = saga.step(name(part), s -> describe(s, part));
        String second = part.requests().getLast();
        // The last alternative after a pivot is never given up, so it cannot have a compensation.
        Steps steps = steps(plan.stage(part) > plan.pivotStage() ? part.withoutCompensation() : part);
        return makes(Change.REMOVED_ALTERNATIVES)
                ? first.removedStep(second)
                : first.orElse(second, s -> steps.describe(s, it -> it, it -> second, this::with));
    }

    private void describe(StepBuilder<T> step, Part part) {
        if (part.isConditional()) {
            step.when(Order::wantsExtras);
        }
        steps(part).describe(step, it -> it, it -> part.name(), this::with);
    }

    private Steps steps(Part part) {
        return new Steps(plan, part, family, makes(Change.REMOVED_REMINDER));
    }

    private T with(T order, String receipt) {
        return release.data().cast(order.with(order.basket().withReceipt(receipt)));
    }

    private String name(Part part) {
        return makes(Change.RENAMED_STEPS) ? RENAMED + part.name() : part.name();
    }

    private boolean makes(Change change) {
        return release.makesChanges() && plan.change() == change;
    }
}
