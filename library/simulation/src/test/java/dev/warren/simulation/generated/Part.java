package dev.warren.simulation.generated;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.warren.messaging.Retries;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.generated.Messages.Perform;
import dev.warren.simulation.generated.Messages.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A generated step.
 *
 * @param position selects its replies
 */
record Part(String name, int position, Action action, Compensation compensation, Construct construct, int retries) {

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

    enum Construct {
        NONE,
        CONDITION,
        FOR_EACH,
        LOOP,
        ALTERNATIVE,
        CONTINUES_ON_TIMEOUT,
        PIVOT
    }

    static Part generate(int position, boolean sharesReplies, boolean onlyWaits, boolean isLast, Random random) {
        Action action = onlyWaits
                ? Action.WAIT
                : pick(random, List.of(Action.ASK, Action.ASK, Action.CALL, Action.CALL, Action.NOTIFY));
        var constructs = new ArrayList<>(
                List.of(Construct.NONE, Construct.NONE, Construct.NONE, Construct.NONE, Construct.CONDITION));
        if (action == Action.ASK || action == Action.CALL) {
            constructs.addAll(
                    List.of(Construct.FOR_EACH, Construct.LOOP, Construct.ALTERNATIVE, Construct.CONTINUES_ON_TIMEOUT));
            constructs.addAll(isLast ? List.of(Construct.PIVOT, Construct.PIVOT) : List.of());
        }
        Construct construct = pick(random, constructs);
        var compensations = List.of(Compensation.values());
        Compensation compensation = switch (construct) {
            case LOOP, PIVOT -> Compensation.NOT_NEEDED;
            case ALTERNATIVE, CONTINUES_ON_TIMEOUT -> pick(random, compensations.subList(0, 3));
            case NONE, CONDITION, FOR_EACH ->
                onlyWaits
                        ? Compensation.NOT_NEEDED
                        : pick(random, compensations.subList(0, random.nextInt(5) == 0 ? 5 : 4));
        };
        return new Part(
                "s" + position, sharesReplies ? 0 : position, action, compensation, construct, random.nextInt(3));
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean mayBeParallel() {
        return construct == Construct.NONE
                || construct == Construct.CONDITION
                || construct == Construct.CONTINUES_ON_TIMEOUT;
    }

    /** Returns the names under which the participant knows its items, iterations or alternatives. */
    List<String> requests() {
        return switch (construct) {
            case FOR_EACH, LOOP -> List.of(name + "[1]", name + "[2]");
            case ALTERNATIVE -> List.of(name, name + "-else");
            case NONE, CONDITION, CONTINUES_ON_TIMEOUT, PIVOT -> List.of(name);
        };
    }

    /** @param with adds a receipt to the data */
    <T> void describe(
            StepBuilder<T> step,
            String saga,
            Function<T, Order> order,
            Function<T, String> request,
            BiFunction<T, String, T> with) {
        var replies = Messages.REPLIES.get(position);
        Function<T, Perform> perform = it -> new Perform(order.apply(it).key(), saga, request.apply(it));
        Function<T, Undo> undo = it -> new Undo(order.apply(it).key(), saga, request.apply(it));
        Retries schedule = retries == 0 ? Retries.NONE : Retries.times(retries, ofMillis(100));
        Retries untilUndone = Retries.times(100, ofMillis(200));
        step.timeout(Plan.TIMEOUT);
        var unused = switch (action) {
            case ASK ->
                step.publish(Perform.class, perform)
                        .completesOn(replies.doneType(), (it, done) -> with.apply(it, done.receipt()))
                        .failsOn(replies.refusedType())
                        .retries(schedule)
                        .remind(
                                ofSeconds(1),
                                Messages.Reminder.class,
                                it -> new Messages.Reminder(order.apply(it).key()));
            case NOTIFY -> step.publish(Perform.class, perform);
            case WAIT -> step.completesOn(Messages.Arrived.class);
            case CALL ->
                step.call(Plan.PERFORM, perform, with::apply).retries(schedule.except(IllegalArgumentException.class));
        };
        unused = switch (compensation) {
            case EVENT -> step.compensate(Undo.class, undo);
            case CONFIRMED_EVENT ->
                step.compensate(Undo.class, undo)
                        .compensatedOn(replies.undoneType())
                        .compensationRetries(untilUndone);
            case CALL -> step.compensate(Plan.UNDO, undo).compensationRetries(untilUndone);
            case NOT_NEEDED -> step.noCompensation();
            case FORGOTTEN -> step;
        };
        unused = switch (construct) {
            case CONDITION -> step.when(it -> order.apply(it).extra());
            case CONTINUES_ON_TIMEOUT -> step.continuesOnTimeout(it -> it);
            case PIVOT -> step.pivot();
            case NONE, FOR_EACH, LOOP, ALTERNATIVE -> step;
        };
    }
}
