package dev.warren.simulation.generated;

import static java.time.Duration.ofMillis;

import dev.warren.messaging.Retries;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.generated.Messages.Perform;
import dev.warren.simulation.generated.Messages.Undo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/** A generated saga. The second release has added a last step. */
record Plan(String name, List<List<Part>> stages) {

    static final Duration TIMEOUT = ofMillis(2_000);
    static final Effect.WithResult<Perform, String> PERFORM = Effect.returning("perform", String.class);
    static final Effect<Undo> UNDO = Effect.named("undo");
    static final Part ADDED = new Part("added", 0, Action.NOTIFY, Compensation.EVENT, false, 0);

    enum Action {
        ASK,
        NOTIFY,
        WAIT,
        CALL
    }

    enum Compensation {
        EVENT,
        CONFIRMED_EVENT,
        CALL,
        NOT_NEEDED,
        /** The verifier must reject the saga. */
        FORGOTTEN
    }

    record Part(
            String name, int position, Action action, Compensation compensation, boolean isConditional, int retries) {}

    static Plan generate(String name, Random random) {
        var stages = new ArrayList<List<Part>>();
        int steps = 1 + random.nextInt(Messages.REPLIES.size());
        int waiting = random.nextInt(8);
        for (int position = 0; position < steps; position++) {
            Action action = position == waiting
                    ? Action.WAIT
                    : pick(random, Action.ASK, Action.ASK, Action.CALL, Action.CALL, Action.NOTIFY);
            Compensation compensation = action == Action.WAIT
                    ? Compensation.NOT_NEEDED
                    : random.nextInt(30) == 0
                            ? Compensation.FORGOTTEN
                            : pick(
                                    random,
                                    Compensation.EVENT,
                                    Compensation.CONFIRMED_EVENT,
                                    Compensation.CALL,
                                    Compensation.NOT_NEEDED);
            if (stages.isEmpty() || random.nextInt(3) > 0) {
                stages.add(new ArrayList<>());
            }
            stages.getLast()
                    .add(new Part(
                            "s" + position, position, action, compensation, random.nextInt(6) == 0, random.nextInt(3)));
        }
        return new Plan(name, stages);
    }

    @SafeVarargs
    private static <T> T pick(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    List<Part> parts() {
        return Stream.concat(stages.stream().flatMap(List::stream), Stream.of(ADDED))
                .toList();
    }

    Part part(String step) {
        return parts().stream().filter(it -> it.name().equals(step)).findFirst().orElseThrow();
    }

    SagaDefinition<Order.Old> oldRelease() {
        return define(Order.Old.class);
    }

    SagaDefinition<Order.New> newRelease() {
        return define(Order.New.class).step(ADDED.name(), step -> describe(Order.New.class, ADDED, step));
    }

    private <T extends Order> SagaDefinition<T> define(Class<T> data) {
        var saga = SagaDefinition.of(name, data, Order::key)
                .onSuccess(
                        Messages.Completed.class,
                        it -> new Messages.Completed(it.key(), name, it.voucher(), it.receipts()))
                .onFailure(Messages.Failed.class, (it, reason) -> new Messages.Failed(it.key(), name, it.voucher()));
        for (List<Part> stage : stages) {
            saga = saga.parallel(steps ->
                    stage.forEach(part -> steps.step(part.name(), step -> describe(data, part, step))));
        }
        return saga;
    }

    private <T extends Order> void describe(Class<T> data, Part part, StepBuilder<T> step) {
        var replies = Messages.REPLIES.get(part.position());
        Function<T, Perform> perform = it -> new Perform(it.key(), name, part.name());
        Function<T, Undo> undo = it -> new Undo(it.key(), name, part.name());
        Retries retries = part.retries() == 0 ? Retries.NONE : Retries.times(part.retries(), ofMillis(100));
        Retries untilUndone = Retries.times(100, ofMillis(200));
        step.timeout(TIMEOUT).when(it -> it.extra() || !part.isConditional());
        var unused = switch (part.action()) {
            case ASK ->
                step.publish(Perform.class, perform)
                        .completesOn(replies.doneType(), (it, done) -> data.cast(it.with(done.receipt())))
                        .failsOn(replies.refusedType())
                        .retries(retries);
            case NOTIFY -> step.publish(Perform.class, perform);
            case WAIT -> step.completesOn(Messages.Arrived.class);
            case CALL ->
                step.call(PERFORM, perform, (it, receipt) -> data.cast(it.with(receipt)))
                        .retries(retries.except(IllegalArgumentException.class));
        };
        unused = switch (part.compensation()) {
            case EVENT -> step.compensate(Undo.class, undo);
            case CONFIRMED_EVENT ->
                step.compensate(Undo.class, undo)
                        .compensatedOn(replies.undoneType())
                        .compensationRetries(untilUndone);
            case CALL -> step.compensate(UNDO, undo).compensationRetries(untilUndone);
            case NOT_NEEDED -> step.noCompensation();
            case FORGOTTEN -> step;
        };
    }
}
