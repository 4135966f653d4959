package dev.warren.simulation.generated;

import static java.time.Duration.ofMillis;

import dev.warren.messaging.Retries;
import dev.warren.saga.Effect;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.generated.Messages.Perform;
import dev.warren.simulation.generated.Messages.Reminder;
import dev.warren.simulation.generated.Messages.Undo;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Describes the steps of a part that is not a sleep. */
record Steps(Plan plan, Part part, Family family, boolean omitsFirstReminder) {

    static final Duration TIMEOUT = Duration.ofSeconds(2);
    static final Duration REMINDER = ofMillis(1_500);
    static final Effect.WithResult<Perform, String> PERFORM = Effect.returning("perform", String.class);
    static final Effect<Undo> UNDO = Effect.named("undo");

    /** @param with adds a receipt to the data */
    <T> void describe(
            StepBuilder<T> step, Function<T, Order> order, Function<T, String> request, BiFunction<T, String, T> with) {
        String saga = plan.name();
        Function<T, String> key = order.andThen(Order::key);
        Function<T, List<String>> content =
                it -> plan.quotesUpdates(part) ? order.apply(it).basket().updates() : List.of();
        Function<T, Perform> perform = it -> new Perform(
                key.apply(it),
                saga,
                request.apply(it),
                content.apply(it),
                plan.content() == Plan.Content.UPDATES_WITHOUT_EQUALS ? new int[0] : null);
        Function<T, Undo> undo = it -> new Undo(
                key.apply(it), saga, request.apply(it), order.apply(it).basket().updates());
        Retries schedule = part.retries() == 0 ? Retries.NONE : Retries.times(part.retries(), ofMillis(100));
        Retries untilUndone = Retries.times(100, ofMillis(200));
        var unused = part.action() == Part.Action.NO_TIMEOUT ? step.noTimeout() : step.timeout(TIMEOUT);
        unused = switch (part.action()) {
            case COMMAND ->
                step.publish(Perform.class, perform)
                        .completesOn(reply("Done"), (it, done) -> with.apply(it, done.value()))
                        .failsOn(reply("Refused"))
                        .retries(schedule);
            case NOTIFICATION -> step.publish(Perform.class, perform);
            case CALL ->
                step.call(PERFORM, perform, with::apply).retries(schedule.except(IllegalArgumentException.class));
            case WAIT -> step.completesOn(family.type("Arrived"));
            case NO_TIMEOUT -> step.completesOn(family.type("Certain"));
            case SLEEP, SLEEP_UNTIL -> throw new IllegalArgumentException(part + " is a sleep");
        };
        for (Duration after : reminders()) {
            step.remind(
                    after,
                    Reminder.class,
                    it -> new Reminder(key.apply(it), saga, request.apply(it), after.toMillis()));
        }
        unused = switch (part.compensation()) {
            case EVENT -> step.compensate(Undo.class, undo);
            case CONFIRMED_EVENT ->
                step.compensate(Undo.class, undo).compensatedOn(reply("Undone")).compensationRetries(untilUndone);
            case CALL -> step.compensate(UNDO, undo).compensationRetries(untilUndone);
            case NOT_NEEDED -> step.noCompensation();
            case FORGOTTEN -> step;
        };
        unused = switch (part.shape()) {
            case CONTINUES_ON_TIMEOUT -> step.continuesOnTimeout(it -> with.apply(it, Basket.timeout(part.name())));
            case PIVOT -> step.pivot();
            case PLAIN, LIST, LOOP, ALTERNATIVE -> step;
        };
    }

    private List<Duration> reminders() {
        if (!part.reminds()) {
            return List.of();
        }
        if (part.action() != Part.Action.NO_TIMEOUT) {
            return List.of(REMINDER);
        }
        Duration never = Duration.ofDays(1);
        return omitsFirstReminder ? List.of(never) : List.of(REMINDER, never);
    }

    private Class<? extends Note> reply(String kind) {
        return family.type(kind + part.replies());
    }
}
