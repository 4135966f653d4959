package dev.warren.saga;

import dev.warren.internal.support.Settings;
import dev.warren.messaging.Retries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Describes one step of a saga; see {@link SagaDefinition#step}. A step publishes an event, calls an {@link Effect},
 * only waits for an event, or only has a compensation. The functions must be pure, because Warren may call them more than once. Not thread-safe.
 *
 * @param <T> the saga's data
 * @since 0.1.0
 */
public final class StepBuilder<T> {

    /** A crash can lose a call, so a call is repeated by default. The outbox never loses an event. */
    private static final Retries CALL_RETRIES = Retries.times(2, Duration.ofSeconds(1));

    private static final Duration LONGEST_TIMEOUT = Duration.ofDays(3650);

    private final String name;
    private final Map<Class<?>, Function<Object, String>> failures = new LinkedHashMap<>();
    private @Nullable Predicate<? super T> condition;
    private Step.@Nullable Action<T> action;
    private Step.@Nullable Success<T> reply;
    private Step.@Nullable Success<T> result;
    private @Nullable Duration timeout;
    private @Nullable Retries retries;
    private Step.@Nullable Action<T> compensation;
    private @Nullable Class<?> confirmation;
    private @Nullable Retries compensationRetries;
    private boolean needsNoCompensation;
    private boolean waitsForever;
    private boolean isPivot;
    private @Nullable UnaryOperator<T> onTimeout;
    private final List<StepFlow.Reminder<T>> reminders = new ArrayList<>();

    StepBuilder(String name) {
        this.name = Rules.requireName("A step", name);
    }

    /** Runs the step only if the condition holds when the saga reaches it. Otherwise the step is skipped. */
    public StepBuilder<T> when(Predicate<? super T> condition) {
        this.condition = once(this.condition, condition, "a condition");
        return this;
    }

    /** Publishes an event. Without {@link #completesOn}, the step completes as soon as the event is in the outbox. */
    public <E> StepBuilder<T> publish(Class<E> type, Function<? super T, ? extends E> event) {
        return act(new Step.Publish<>(type, event));
    }

    /** Calls an effect. The step completes when its {@link EffectHandler} returns. */
    public <Q> StepBuilder<T> call(Effect<Q> effect, Function<? super T, ? extends Q> request) {
        return act(new Step.Call<>(effect.name(), request));
    }

    /** Calls an effect and adds its result to the saga's data. */
    public <Q, R> StepBuilder<T> call(
            Effect.WithResult<Q, R> effect,
            Function<? super T, ? extends Q> request,
            BiFunction<T, ? super R, T> update) {
        result = success(effect.result(), update);
        return act(new Step.Call<>(effect.name(), request));
    }

    private StepBuilder<T> act(Step.Action<T> next) {
        action = once(action, next, "an event to publish or an effect to call");
        return this;
    }

    /**
     * Waits for an event whose subject is the saga's key; see {@link SagaDefinition#correlate}. If the step publishes a
     * command, the event must be {@linkplain ReplyMatching the reply to it}, and several such steps can share a class.
     * A step that only waits needs its own class, and keeps an event that arrives before it or before the start.
     *
     * <p>A repeated reply is ignored. A reply that is published after the timeout still counts if Warren handles it
     * first, as after downtime.
     *
     * <p>Only the event's class decides. For a reply with a status field, write a handler that publishes one of two
     * events with {@code reply} and the id in {@code transaction.message().causationId()}. If the participant is a
     * saga, that id is not the command's, so let it end with two different events instead.
     */
    public StepBuilder<T> completesOn(Class<?> event) {
        return completesOn(event, (data, ignored) -> data);
    }

    /**
     * Like {@link #completesOn(Class)}, and adds the event to the saga's data. If the function throws, the step is
     * parked. A {@link dev.warren.messaging.NonRetryableException} makes the event a dead letter instead, unless the
     * event had arrived before its step. No later reply replaces such an early one, so skip the step or cancel the
     * instance.
     */
    public <E> StepBuilder<T> completesOn(Class<E> event, BiFunction<T, ? super E, T> update) {
        reply = once(reply, success(event, update), "an event that completes it");
        return this;
    }

    private <E> Step.Success<T> success(Class<E> type, BiFunction<T, ? super E, T> update) {
        return new Step.Success<>(type, (data, value) -> update.apply(data, type.cast(value)));
    }

    /** Fails the step on an event which means that the step had no effect. Call it once for each such event. */
    public StepBuilder<T> failsOn(Class<?> event) {
        return failsOn(event, ignored -> "%s failed: %s".formatted(name, event.getSimpleName()));
    }

    /**
     * Like {@link #failsOn(Class)}, with the reason that is passed to {@link SagaDefinition#onFailure}. If the function
     * throws, the reason names its exception.
     */
    public <E> StepBuilder<T> failsOn(Class<E> event, Function<? super E, String> reason) {
        failures.put(event, value -> reason.apply(event.cast(value)));
        return this;
    }

    /**
     * Sets how long each attempt of the step, and of its compensation, may take. It is required if either of them waits
     * for a reply or calls an effect. Time in which the service cannot publish does not count, nor does a call's wait
     * for a free place. A call is interrupted at its timeout.
     *
     * <p>If a step waits for seven days, its compensation may hang for as long, so give a call's client its own
     * timeout.
     *
     * <p>An outage does not extend the delay before a retry. After five seconds of a broker outage, calls continue
     * without waiting for the messages in the broker, so a cancellation can come too late to prevent a call.
     *
     * @param timeout from 1 ms to 3650 days
     */
    public StepBuilder<T> timeout(Duration timeout) {
        Settings.between("The timeout of step " + name, timeout, Duration.ofMillis(1), LONGEST_TIMEOUT);
        this.timeout = timeout;
        return this;
    }

    /** Waits for the step's event for as long as it takes. Only a cancellation ends the wait otherwise. */
    public StepBuilder<T> noTimeout() {
        waitsForever = true;
        return this;
    }

    /**
     * Continues with the next step when the last attempt has timed out, instead of failing the saga. The step is
     * compensated if it has a compensation, and a later reply does not change the data. A refusal still fails the saga.
     *
     * @param update records the timeout in the data
     */
    public StepBuilder<T> continuesOnTimeout(UnaryOperator<T> update) {
        onTimeout = once(onTimeout, update, "continuesOnTimeout(…)");
        return this;
    }

    /**
     * Publishes an event once if the step is still waiting or is parked. Call it for each reminder or escalation.
     *
     * @param after counted from the step's first attempt; from 1 ms to 3650 days
     */
    public <E> StepBuilder<T> remind(Duration after, Class<E> type, Function<? super T, ? extends E> event) {
        Settings.between("A reminder of step " + name, after, Duration.ofMillis(1), LONGEST_TIMEOUT);
        reminders.add(new StepFlow.Reminder<>(after, type, event));
        return this;
    }

    /**
     * Makes this step the point of no return. It is retried until it succeeds or is refused, and the saga cannot be
     * cancelled once it is sent. A refusal compensates the earlier steps. After a success, each later step is retried
     * without limit, and its refusal parks the instance.
     *
     * <p>The participant must refuse only if no attempt has taken effect. After a step's own retries, the delays are
     * those of {@link Retries#DEFAULT}, and then one minute. An instance whose step is unanswered after its own retries
     * and at least two attempts is parked, and the retries continue. Only a step with an alternative or with
     * {@link #continuesOnTimeout} can still be given up and compensated.
     */
    public StepBuilder<T> pivot() {
        isPivot = true;
        return this;
    }

    /**
     * Sets how often the step is repeated after a timeout or an exception. By default, an event is published once, and
     * a call is retried twice, after 1 second each. An exception that is {@linkplain Retries#except excluded} is not
     * retried, but the call is still compensated.
     *
     * <p>A step that is refused after a retry is compensated too, because an earlier attempt may have taken effect.
     */
    public StepBuilder<T> retries(Retries retries) {
        this.retries = retries;
        return this;
    }

    /**
     * Undoes the step by publishing an event. A compensation is also sent if the step's outcome is unknown, and can be
     * sent more than once, so its receiver must accept it when there is nothing to undo.
     *
     * <p>The function gets the data from which the step was requested, with the step's reply if there was one. For a
     * refund, store the charged amount with the reply, and refund that instead of the current price. The function also
     * sees each later change that leaves the request as it was. To find out, Warren applies the change to the step's
     * version of the data, and creates the request again:
     *
     * <ul>
     *   <li>An update is seen if both requests are the same, field by field. A request that is the whole data, or
     *       contains a random id, the current time or a JDK object without {@code equals}, hides every update. If the
     *       step's own reply has changed what it would request, the update must also leave the request from before that
     *       reply as it was.
     *   <li>The reply of another step is seen unless {@code equals} shows that it changes the request. If the request
     *       is the whole data or has no {@code equals}, the reply may only fill fields that were null.
     *   <li>The items of a list see a change only if it leaves all their requests as they were.
     *   <li>A change whose function throws on the step's version of the data is not seen. In an update, take an amount
     *       from its event, and not from a value that an earlier update may have changed.
     * </ul>
     */
    public <E> StepBuilder<T> compensate(Class<E> type, Function<? super T, ? extends E> event) {
        compensation = once(compensation, new Step.Publish<>(type, event), "a compensation");
        return this;
    }

    /**
     * Undoes the step by calling an effect. As with {@linkplain #compensate(Class, Function) an event}, there may be
     * nothing to undo. Warren waits for the step's running call, up to its timeout, before it compensates it.
     */
    public <Q> StepBuilder<T> compensate(Effect<Q> effect, Function<? super T, ? extends Q> request) {
        compensation = once(compensation, new Step.Call<>(effect.name(), request), "a compensation");
        return this;
    }

    /**
     * Waits for an event that confirms the published compensation, and retries the compensation without it. Otherwise
     * the next compensation can begin before the participant has acted. After a late success, the step waits for a new
     * confirmation. A class of {@link #failsOn} that several steps share can refuse the compensation, which parks the
     * instance.
     */
    public StepBuilder<T> compensatedOn(Class<?> event) {
        confirmation = once(confirmation, event, "an event that confirms its compensation");
        return this;
    }

    /** Sets how often the compensation is repeated before the saga is parked. The default is {@link Retries#DEFAULT}. */
    public StepBuilder<T> compensationRetries(Retries retries) {
        compensationRetries = retries;
        return this;
    }

    /** States that the step leaves nothing to undo. Without it, the verifier reports a missing compensation. */
    public StepBuilder<T> noCompensation() {
        needsNoCompensation = true;
        return this;
    }

    private <V> V once(@Nullable V present, V next, String what) {
        require(present == null, "already has %s, and can have only one".formatted(what));
        return Objects.requireNonNull(next, what);
    }

    static <T> Step<T> build(String name, Consumer<StepBuilder<T>> description) {
        var builder = new StepBuilder<T>(name);
        description.accept(builder);
        return builder.build();
    }

    private Step<T> build() {
        boolean isCall = action instanceof Step.Call<T>;
        require(
                action != null || reply != null || compensation != null,
                "does nothing. Add publish(…), call(…) or completesOn(…)");
        require(
                !isPivot || (compensation == null && onTimeout == null),
                "is a pivot, so it is neither compensated nor given up");
        require(
                !isPivot || isCall || reply != null,
                "is a pivot, so the saga must learn its outcome. Add completesOn(…)");
        require(reminders.isEmpty() || reply != null, "has a reminder, but waits for no event. Add completesOn(…)");
        require(
                onTimeout == null || ((isCall || reply != null) && !waitsForever),
                "has continuesOnTimeout(…), but cannot time out");
        require(
                !isCall || (reply == null && failures.isEmpty()),
                "calls an effect, so it ends when the call does. Wait for the event in the next step");
        require(reply != null || failures.isEmpty(), "can fail on an event but not complete. Add completesOn(…)");
        require(
                retries == null || (action != null && (isCall || reply != null)),
                "has nothing to retry. Retries need call(…), or publish(…) with completesOn(…)");
        require(compensation == null || !needsNoCompensation, "has both compensate(…) and noCompensation()");
        require(
                confirmation == null || compensation instanceof Step.Publish<T>,
                "has compensatedOn(…), which needs a compensation that publishes an event");
        var undo = compensation == null
                ? null
                : new Step.Compensation<>(
                        compensation, confirmation, Objects.requireNonNullElse(compensationRetries, Retries.DEFAULT));
        boolean undoWaits = undo != null && undo.waits();
        require(
                compensationRetries == null || undoWaits,
                "has no compensation to retry. Retries need an effect, or an event with compensatedOn(…)");
        require(
                !waitsForever || (timeout == null && reply != null && retries == null && !undoWaits),
                "has noTimeout(), which needs completesOn(…), and excludes a timeout, retries and a compensation that waits");
        require(
                timeout != null || waitsForever || !(isCall || reply != null || undoWaits),
                "could wait forever. Add a timeout, such as timeout(Duration.ofMinutes(5))"
                        + (isCall || undoWaits ? "" : ", or noTimeout()"));
        return new Step<>(
                name,
                condition,
                action,
                isCall ? result : reply,
                Collections.unmodifiableMap(new LinkedHashMap<>(failures)),
                timeout,
                Objects.requireNonNullElse(retries, isCall ? CALL_RETRIES : Retries.NONE),
                undo,
                needsNoCompensation || (action == null && undo == null),
                new StepFlow<>(
                        isPivot ? Set.of(StepFlow.Trait.PIVOT) : Set.of(),
                        onTimeout,
                        null,
                        List.copyOf(reminders),
                        null,
                        null,
                        null));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException("Step %s %s".formatted(name, otherwise));
        }
    }
}
