package dev.warren.saga;

import dev.warren.messaging.Retries;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One step of a {@link SagaModel}, as the store and the verifier read it. A {@link StepBuilder} creates it.
 *
 * @param condition null if the step always runs
 * @param action null if the step only waits for an event
 * @param success the event that completes the step, or the result of its call; null if there is neither
 * @param failures the events that fail the step, each with a function that returns the reason
 * @param timeout null if neither the step nor its compensation waits, or if it waits without a timeout
 * @param needsNoCompensation whether the definition states that the step leaves nothing to undo
 */
public record Step<T>(
        String name,
        @Nullable Predicate<? super T> condition,
        @Nullable Action<T> action,
        @Nullable Success<T> success,
        Map<Class<?>, Function<Object, String>> failures,
        @Nullable Duration timeout,
        Retries retries,
        @Nullable Compensation<T> compensation,
        boolean needsNoCompensation,
        StepFlow<T> flow) {

    /** Returns a sleep or the head of a loop. */
    static <T> Step<T> control(String name, @Nullable Predicate<? super T> condition, StepFlow<T> flow) {
        return new Step<>(
                Rules.requireName("A step", name),
                condition,
                null,
                null,
                Map.of(),
                null,
                Retries.NONE,
                null,
                true,
                flow);
    }

    /** What a step or a compensation does. */
    public sealed interface Action<T> {

        /** Returns the name of the event's class or of the effect. */
        String label();

        /** Returns the function that creates the event, or the request of the call, from the saga's data. */
        Function<? super T, ?> request();

        /** Returns a text such as {@code publish ReserveRoom} or {@code call refund}. */
        default String describe() {
            return (this instanceof Call<T> ? "call " : "publish ") + label();
        }
    }

    public record Publish<T>(Class<?> type, Function<? super T, ?> request) implements Action<T> {
        @Override
        public String label() {
            return type.getSimpleName();
        }
    }

    public record Call<T>(String effect, Function<? super T, ?> request) implements Action<T> {
        @Override
        public String label() {
            return effect;
        }
    }

    /** @param update adds the event or result to the saga's data */
    public record Success<T>(Class<?> type, BiFunction<T, Object, T> update) {}

    /** @param confirmedBy the event that confirms a published compensation; null if publishing it is enough */
    public record Compensation<T>(
            Action<T> action, @Nullable Class<?> confirmedBy, Retries retries) {

        public boolean waits() {
            return action instanceof Call<T> || confirmedBy != null;
        }
    }

    public boolean isCall() {
        return action instanceof Call<T>;
    }

    /** Returns whether it is a sleep or the head of a loop, which have no participant. */
    public boolean isControl() {
        return flow.wakes() != null || flow.is(StepFlow.Trait.LOOP);
    }

    public boolean onlyCompensates() {
        return action == null && success == null && compensation != null;
    }

    /** Returns what the step does, for a diagram. */
    public String describe() {
        if (isControl()) {
            return flow.wakes() != null ? "sleep" : "repeat";
        }
        String does = action == null ? onlyCompensates() ? "only compensates" : "wait" : action.describe();
        return does
                + (flow.items() == null ? "" : " for each item")
                + (flow.is(StepFlow.Trait.PIVOT) ? " (pivot)" : "");
    }

    /** Returns a copy with another name and flow. */
    public Step<T> with(String newName, StepFlow<T> newFlow) {
        return copy(newName, retries, compensation, newFlow);
    }

    /** Returns whether the step waits for a reply or for the end of a call. */
    public boolean waits() {
        return isCall() || success != null;
    }

    /** Returns whether the step has its {@code when(…)}. The condition of a loop's head is that of each iteration. */
    public boolean isConditional() {
        return (flow.is(StepFlow.Trait.LOOP) ? flow.entry() : condition) != null;
    }

    /** Returns whether the step is retried without limit, and has been silent for too long to go unreported. */
    public boolean isUnanswered(StepState state) {
        int failed = state.sent() ? state.attempts() - 1 : state.attempts();
        return state.status() == StepState.Status.RUNNING
                && state.problem() != null
                && failed > 1
                && retries.delayAfter(failed).isEmpty();
    }

    /** @param isCommitted whether the instance has sent its pivot, so that a cancellation cannot end its waits */
    public boolean maySkip(StepState state, boolean isCommitted) {
        var whileWaiting = flow.is(StepFlow.Trait.LOOP) ? StepState.Status.COMPLETED : StepState.Status.RUNNING;
        return state.isParkedBeforeCompensation() || (isCommitted && state.status() == whileWaiting);
    }

    /** Returns whether the step is being compensated, or is a pivot whose outcome is unknown after a failure. */
    public boolean mayMarkCompensated(StepState state) {
        return state.isBeingCompensated()
                || (flow.is(StepFlow.Trait.PIVOT)
                        && state.awaitsAnswer()
                        && state.problem() != null
                        && state.reply() == null);
    }

    /** Returns the class of the event that completes the step, or null. */
    public @Nullable Class<?> completedBy() {
        return isCall() || success == null ? null : success.type();
    }

    /** Returns the class of the event that confirms the step's compensation, or null. */
    public @Nullable Class<?> confirmedBy() {
        return compensation == null ? null : compensation.confirmedBy();
    }

    /** Returns the classes of all events that the step consumes. */
    public Stream<Class<?>> replies() {
        return Stream.of(
                        Stream.<Class<?>>ofNullable(completedBy()),
                        failures.keySet().stream(),
                        Stream.<Class<?>>ofNullable(confirmedBy()))
                .flatMap(it -> it);
    }

    /** Returns the step's action and that of its compensation, as far as they exist. */
    public Stream<Action<T>> actions() {
        return Stream.concat(
                Stream.ofNullable(action), Stream.ofNullable(compensation).map(Compensation::action));
    }

    Step<T> limitRetries(int most) {
        var limited = compensation == null
                ? null
                : new Compensation<>(
                        compensation.action(),
                        compensation.confirmedBy(),
                        compensation.retries().limit(most));
        return copy(name, retries.limit(most), limited, flow);
    }

    private Step<T> copy(String name, Retries retries, @Nullable Compensation<T> compensation, StepFlow<T> flow) {
        return new Step<>(
                name, condition, action, success, failures, timeout, retries, compensation, needsNoCompensation, flow);
    }
}
