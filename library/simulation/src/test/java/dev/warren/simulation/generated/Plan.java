package dev.warren.simulation.generated;

import static java.time.Duration.ofMillis;

import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import dev.warren.simulation.generated.Messages.Perform;
import dev.warren.simulation.generated.Messages.Undo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** A generated saga. The second release has added a last step. */
record Plan(String name, List<List<Part>> stages, Set<Extra> extras) {

    static final Duration TIMEOUT = ofMillis(2_000);
    static final Effect.WithResult<Perform, String> PERFORM = Effect.returning("perform", String.class);
    static final Effect<Undo> UNDO = Effect.named("undo");
    static final String ADDED = "added";
    static final String OWN = "own";

    enum Extra {
        ONLY_COMPENSATES,
        SLEEP,
        NO_TIMEOUT,
        UPDATE,
        SHARED_REPLIES
    }

    static Plan generate(String name, Random random) {
        var extras = EnumSet.allOf(Extra.class);
        extras.removeIf(it -> random.nextInt(5) > 0);
        var stages = new ArrayList<List<Part>>();
        int steps = 1 + random.nextInt(Messages.REPLIES.size());
        int waiting = random.nextInt(8);
        for (int position = 0; position < steps; position++) {
            Part part = Part.generate(
                    position,
                    extras.contains(Extra.SHARED_REPLIES),
                    position == waiting,
                    position == steps - 1,
                    random);
            if (stages.isEmpty()
                    || random.nextInt(3) > 0
                    || !part.mayBeParallel()
                    || !stages.getLast().getFirst().mayBeParallel()) {
                stages.add(new ArrayList<>());
            }
            stages.getLast().add(part);
        }
        return new Plan(name, stages, extras);
    }

    List<Part> parts() {
        return Stream.concat(stages.stream().flatMap(List::stream), Stream.of(added()))
                .toList();
    }

    private Part added() {
        boolean followsPivot = stages.getLast().getFirst().construct() == Part.Construct.PIVOT;
        var compensation = followsPivot ? Part.Compensation.NOT_NEEDED : Part.Compensation.EVENT;
        return new Part(ADDED, 0, Part.Action.NOTIFY, compensation, Part.Construct.NONE, 0);
    }

    /** @param request one of {@link Part#requests} */
    Part part(String request) {
        return parts().stream()
                .filter(it -> it.requests().contains(request))
                .findFirst()
                .orElseThrow();
    }

    SagaDefinition<Order.Old> oldRelease() {
        return define(Order.Old.class);
    }

    SagaDefinition<Order.New> newRelease() {
        return add(define(Order.New.class), Order.New.class, List.of(added()));
    }

    private <T extends Order> SagaDefinition<T> define(Class<T> data) {
        var saga = SagaDefinition.of(name, data, Order::key)
                .onSuccess(
                        Messages.Completed.class,
                        it -> new Messages.Completed(it.key(), name, it.voucher(), it.receipts()))
                .onFailure(Messages.Failed.class, (it, reason) -> new Messages.Failed(it.key(), name, it.voucher()));
        for (Extra extra : extras) {
            saga = switch (extra) {
                case ONLY_COMPENSATES ->
                    saga.step(OWN, s -> s.compensate(Undo.class, it -> new Undo(it.key(), name, OWN)));
                case SLEEP -> saga.sleep("sleep", ofMillis(200));
                case NO_TIMEOUT ->
                    saga.step(
                            "certain",
                            s -> s.completesOn(Messages.Certain.class).noTimeout());
                case UPDATE -> saga.updatesOn(Messages.Touched.class, (it, event) -> data.cast(it.with("touched")));
                case SHARED_REPLIES -> saga;
            };
        }
        for (List<Part> stage : stages) {
            saga = add(saga, data, stage);
        }
        return saga;
    }

    private <T extends Order> SagaDefinition<T> add(SagaDefinition<T> saga, Class<T> data, List<Part> stage) {
        Part first = stage.getFirst();
        List<String> requests = first.requests();
        BiFunction<T, String, T> with = (it, receipt) -> data.cast(it.with(receipt));
        Function<T, Long> iterations =
                it -> it.receipts().stream().filter(first.name()::equals).count();
        return switch (first.construct()) {
            case FOR_EACH ->
                saga.<String>forEach(
                        first.name(),
                        it -> requests,
                        it -> it,
                        s -> first.describe(
                                s,
                                name,
                                it -> it.data(),
                                it -> it.item(),
                                (it, receipt) -> it.with(with.apply(it.data(), receipt))));
            case LOOP ->
                saga.repeat(
                        "loop" + first.name(),
                        it -> iterations.apply(it) < requests.size(),
                        body -> body.step(
                                first.name(),
                                s -> first.describe(
                                        s,
                                        name,
                                        it -> it,
                                        it -> requests.get(iterations.apply(it).intValue()),
                                        with.andThen(it -> with.apply(it, first.name())))));
            case ALTERNATIVE ->
                saga.step(first.name(), s -> first.describe(s, name, it -> it, it -> requests.getFirst(), with))
                        .orElse(
                                requests.getLast(),
                                s -> first.describe(s, name, it -> it, it -> requests.getLast(), with));
            case NONE, CONDITION, CONTINUES_ON_TIMEOUT, PIVOT ->
                saga.parallel(steps -> stage.forEach(part ->
                        steps.step(part.name(), s -> part.describe(s, name, it -> it, it -> part.name(), with))));
        };
    }
}
