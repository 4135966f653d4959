package dev.warren.saga;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.internal.support.Settings;
import dev.warren.saga.StepFlow.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Defines a saga: a process of several steps that either completes or is undone by compensations. Immutable; each method
 * returns a new definition, and throws {@link IllegalArgumentException} if the result would be inconsistent.
 *
 * {@snippet :
 * SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", Trip.class, Trip::id)
 *         .step("room", s -> s.publish(ReserveRoom.class, t -> new ReserveRoom(t.id()))
 *                 .completesOn(RoomReserved.class).failsOn(RoomRefused.class).timeout(ofMinutes(5))
 *                 .compensate(ReleaseRoom.class, t -> new ReleaseRoom(t.id())))
 *         .step("pay", s -> s.call(CHARGE, Trip::charge).timeout(ofMinutes(1)).compensate(REFUND, Trip::refund))
 *         .onSuccess(TripBooked.class, t -> new TripBooked(t.id()));
 * }
 *
 * <p>If a step fails or times out, the steps that may have taken effect are compensated in reverse order. Only the reply
 * to its command decides a step, and a success that arrives after the compensation is compensated again.
 *
 * <p>A saga ignores events that are marked as replayed. A function that throws while an instance starts fails
 * {@code startSaga} or the starting event, and no instance is stored.
 *
 * @param <T> the saga's data, usually a record; it should be immutable, and is stored as JSON of up to 1 MiB
 * @since 0.1.0
 */
public final class SagaDefinition<T> {

    private final String name;
    private final Class<T> type;
    private final Function<? super T, ?> key;
    private final List<List<Step<T>>> stages = new ArrayList<>();
    private final Map<Class<?>, Function<Object, T>> starts = new LinkedHashMap<>();
    private final Set<Class<?>> cancellations = new LinkedHashSet<>();
    private final Map<Class<?>, Function<Object, ?>> correlations = new HashMap<>();
    private final Map<String, String> renamedSteps = new HashMap<>();
    private final Set<String> removedSteps = new HashSet<>();
    private final Map<String, Boolean> runsIfPassed = new HashMap<>();
    private final NavigableMap<Integer, Consumer<ObjectNode>> dataMigrations = new TreeMap<>();
    private final Map<Class<?>, BiFunction<T, Object, T>> updates = new LinkedHashMap<>();
    private final Map<Class<?>, Set<String>> updateSteps = new HashMap<>();
    private SagaModel.@Nullable Ending<T> onSuccess;
    private SagaModel.@Nullable Ending<T> onFailure;
    private @Nullable ReplyMatching replyMatching;
    private Duration retention = Rules.DEFAULT_RETENTION;
    private Function<? super T, ?> person;

    private SagaDefinition(String name, Class<T> type, Function<? super T, ?> key) {
        this.name = name;
        this.type = type;
        this.key = key;
        this.person = key;
    }

    /**
     * Begins a definition. Each key starts only one instance until the {@link #retention} has expired. To run a process
     * again sooner, add a number to the key, as in {@code o -> o.id() + "/" + o.run()}, and {@link #correlate} the
     * events likewise. All tenants share the keys.
     *
     * @param name unique in the service; it is stored, and is part of the name of the saga's queue
     * @param key returns what identifies an instance, such as an order id; it is compared as text of 1 to 255 characters
     */
    public static <T> SagaDefinition<T> of(String name, Class<T> data, Function<? super T, ?> key) {
        return new SagaDefinition<>(Rules.requireName("A saga", name), data, key);
    }

    /**
     * Adds a step that begins when the previous one has completed.
     *
     * @param name unique in the saga; it is stored, so use {@link #renamedStep} to change it
     */
    public SagaDefinition<T> step(String name, Consumer<StepBuilder<T>> step) {
        return parallel(steps -> steps.step(name, step));
    }

    /** Adds steps that begin together. The saga continues when all have completed, and fails as soon as one fails. */
    public SagaDefinition<T> parallel(Consumer<ParallelBuilder<T>> steps) {
        var builder = new ParallelBuilder<T>();
        steps.accept(builder);
        require(!builder.steps.isEmpty(), "has parallel(…) without a step");
        return then(builder.steps);
    }

    private SagaDefinition<T> then(List<Step<T>> stage) {
        boolean hasPivot = stages.stream().anyMatch(it -> it.getFirst().flow().is(Trait.PIVOT));
        return with(it -> it.stages.add(stage.stream()
                .map(step -> hasPivot ? step.with(step.name(), step.flow().with(Trait.AFTER_PIVOT)) : step)
                .toList()));
    }

    /**
     * Adds an alternative to the previous step. It runs only if that was refused, timed out or was skipped. The previous
     * step is compensated first if it may have taken effect, and again after a late success, even if the saga has
     * completed.
     *
     * <p>A late success does not change the data. Alternatives can be chained, and the saga fails if the last one does.
     */
    public SagaDefinition<T> orElse(String name, Consumer<StepBuilder<T>> step) {
        Step<T> alternative = StepBuilder.build(name, step);
        Step<T> previous = stages.isEmpty() || stages.getLast().size() > 1
                ? null
                : stages.getLast().getFirst();
        if (previous == null
                || !previous.waits()
                || previous.flow().recurs()
                || previous.flow().onTimeout() != null) {
            throw invalid("has the alternative %s, which must follow a single step that can be refused or time out"
                    .formatted(name));
        }
        require(
                alternative.condition() == null,
                "could skip both %s and its alternative. Remove when(…) from %s".formatted(previous.name(), name));
        return with(it -> it.stages.set(
                        stages.size() - 1,
                        List.of(previous.with(previous.name(), previous.flow().with(Trait.HAS_ALTERNATIVE)))))
                .then(List.of(alternative.with(name, alternative.flow().with(Trait.IS_ALTERNATIVE))));
    }

    /**
     * Adds a step for each item of a list in the data. They run in parallel. If one fails, those that may have taken
     * effect are compensated.
     *
     * <p>The steps have names such as {@code line[pen]}. A list that breaks the limits below fails the start, or parks
     * the instance if a reply supplies it. The items see each other's replies, so store those by item.
     *
     * @param items at most 200, which must stay in the data until the saga ends
     * @param key identifies an item in the list, as text of at most 100 characters
     */
    @SuppressWarnings("unchecked") // the step's functions are called only with the view of an item
    public <E> SagaDefinition<T> forEach(
            String name,
            Function<? super T, ? extends Collection<? extends E>> items,
            Function<? super E, ?> key,
            Consumer<StepBuilder<Each<T, E>>> step) {
        var each = (Step<T>) StepBuilder.build(name, step);
        return then(List.of(each.with(name, each.flow().forEach(ItemLists.<T, E>of(name, items, key)))));
    }

    /**
     * Adds a step that waits for a time. An outage does not extend it, and a cancellation ends it. The time counts from
     * when Warren begins the step, which downtime can delay, so use {@link #sleepUntil} for a fixed end.
     *
     * <p>An update or a cancellation that was published after the sleep's end is applied after the next step has begun,
     * even if both waited through downtime. Warren compares the event's own time. An event without a time and a call of
     * {@code cancelSaga} apply at once, and an event from before the start counts as in time.
     *
     * <p>A late cancellation and up to 100 late updates and replies keep the order in which they arrive. If one of them
     * fails, it becomes a dead letter with a new id, without retries, and no ordered event waits for it. Further ones
     * are postponed, so later events can overtake them unless they are ordered. An ordered one that states a time
     * within the sleep can then block the timer, which health reports; discard or skip the awaited event.
     */
    public SagaDefinition<T> sleep(String name, Duration time) {
        Settings.between("The sleep " + name, time, Duration.ofMillis(1), Duration.ofDays(3650));
        return sleep(name, data -> time);
    }

    /** Like {@link #sleep(String, Duration)}, for a time that is read from the data when the step begins. */
    public SagaDefinition<T> sleep(String name, Function<? super T, Duration> time) {
        return sleep(name, Set.of(), (data, now) -> now.plus(time.apply(data)));
    }

    /**
     * Adds a step that waits until a time from the data. The time moves if an {@linkplain #updatesOn update} changes
     * it. If the previous step is still open at that time, the sleep ends when the instance reaches it.
     */
    public SagaDefinition<T> sleepUntil(String name, Function<? super T, Instant> time) {
        return sleep(name, Set.of(Trait.WAKES_BY_DATA), (data, now) -> time.apply(data));
    }

    private SagaDefinition<T> sleep(String name, Set<Trait> traits, BiFunction<T, Instant, Instant> wakes) {
        return then(
                List.of(Step.control(name, null, new StepFlow<>(traits, null, wakes, List.of(), null, null, null))));
    }

    /**
     * Repeats steps while a condition holds, which is tested before each iteration. An iteration that has ended is final:
     * its steps are no longer stored, and are never compensated.
     *
     * <p>The steps have names such as {@code charge[3]}. A loop cannot contain a list, another loop, a pivot, a step
     * that only waits for an event, or a compensated step that may be given up.
     *
     * @param body adds the steps of an iteration to an empty definition; at least one of them must wait
     */
    public SagaDefinition<T> repeat(
            String name, Predicate<? super T> condition, UnaryOperator<SagaDefinition<T>> body) {
        SagaDefinition<T> empty = new SagaDefinition<>(this.name, type, key);
        SagaDefinition<T> loop = body.apply(empty);
        require(
                loop.with(it -> it.stages.clear()).unchecked().equals(empty.unchecked()),
                "can have only steps inside the loop %s. Move the other calls out of it".formatted(name));
        require(
                loop.unchecked().steps().stream()
                        .anyMatch(it -> it.waits() || it.flow().wakes() != null),
                "has the loop %s, in which no step waits. Add a sleep, a reply or a call".formatted(name));
        var result =
                then(List.of(Step.control(name, condition, StepFlow.<T>plain().with(Trait.LOOP))));
        for (List<Step<T>> stage : loop.stages) {
            result = result.then(stage.stream()
                    .map(it -> it.with(it.name(), it.flow().in(name)))
                    .toList());
        }
        return result;
    }

    /**
     * Runs the sleep or loop that was added last only if the condition holds when the saga reaches it. For any other step,
     * use {@link StepBuilder#when}.
     */
    public SagaDefinition<T> when(Predicate<? super T> condition) {
        int index = stages.size() - 1;
        while (index >= 0 && stages.get(index).getFirst().flow().loop() != null) {
            index--;
        }
        require(
                index >= 0 && stages.get(index).getFirst().isControl(),
                "has when(…), which must follow a sleep or a loop. For a step, call it on the step's builder");
        int position = index;
        Step<T> step = stages.get(position).getFirst();
        require(!step.isConditional(), "has when(…) twice for %s. Combine the conditions".formatted(step.name()));
        Step<T> conditional = step.flow().is(Trait.LOOP)
                ? step.with(step.name(), step.flow().enteredIf(condition))
                : Step.control(step.name(), condition, step.flow());
        return with(it -> it.stages.set(position, List.of(conditional)));
    }

    /**
     * Changes the data when an event arrives while the instance is running. An event that arrives before the start is kept
     * for it, and one that arrives after a failure or the end is ignored. If the function throws, the event is retried and
     * becomes a dead letter.
     *
     * <p>The event becomes a dead letter at once if it would change the request, condition or list of a step that has
     * begun outside a loop. A step that only publishes and has no compensation does not count, nor does a request that
     * is the whole data. The attempts of a step that has begun never see the update. Its compensation sees the update if
     * that leaves the step's request unchanged, so the function may also run on an earlier version of the data.
     *
     * <p>Updates apply in the order in which they arrive, and at most 100 are kept before the start. One that would
     * reopen a loop becomes a dead letter too. Sleeps and requests without {@code equals} are not checked.
     */
    public <E> SagaDefinition<T> updatesOn(Class<E> event, BiFunction<T, ? super E, T> update) {
        require(!updates.containsKey(event), "already has updatesOn(%s.class, …)".formatted(event.getSimpleName()));
        return with(it -> it.updates.put(event, (data, value) -> update.apply(data, event.cast(value))));
    }

    /**
     * Like {@link #updatesOn(Class, BiFunction)}, but only while the instance waits in one of the named steps or loops.
     * An event is kept until the instance reaches one of them, and is ignored if it has passed them all. It may change
     * what the steps before the first of them have requested, but not their lists.
     *
     * <p>Updates of other classes can overtake a kept one. At most 100 are kept, so write a decider for more. The next
     * becomes a dead letter, and ordered events behind it block the instance's deadlines.
     */
    public <E> SagaDefinition<T> updatesOn(
            Class<E> event, BiFunction<T, ? super E, T> update, String step, String... moreSteps) {
        var steps = new HashSet<>(List.of(moreSteps));
        steps.add(step);
        return updatesOn(event, update).with(it -> it.updateSteps.put(event, Set.copyOf(steps)));
    }

    /**
     * Starts an instance when an event arrives, unless an instance with the same key has already started. The same event
     * may then also {@linkplain #updatesOn update} the instance, or complete a step that only waits. Otherwise a second
     * event of this class becomes a dead letter if it would start the instance with other data or headers.
     *
     * <p>If the event is the command of another saga, the final event of {@link #onSuccess} or {@link #onFailure} is
     * the reply to it, and needs that saga's key. Give each command its own instance, because one that finds its key in
     * use gets no reply. A completed instance undoes nothing, even with {@link #cancelsOn}. The step that starts it
     * therefore needs {@code noCompensation()}, or a compensation that a handler or a further saga carries out. Warren
     * can check that only if both sagas are in one service.
     *
     * <p>If only another service carries out a compensation that also cancels this saga, give that step
     * {@code compensatedOn}. With several starting classes, only the first event supplies the initial data.
     */
    public <E> SagaDefinition<T> startsOn(Class<E> event, Function<? super E, ? extends T> data) {
        return with(it -> it.starts.put(event, value -> data.apply(event.cast(value))));
    }

    /**
     * Cancels an instance when an event arrives. An instance that has completed, or has sent its pivot, is not
     * affected. An event that arrives before the start is kept, and cancels the instance before its first step.
     */
    public SagaDefinition<T> cancelsOn(Class<?> event) {
        return with(it -> it.cancellations.add(event));
    }

    /**
     * Sets where a reply, an awaited event, an update or a cancellation has the saga's key. The default is the event's
     * subject. A reply that names an unanswered command but has another key becomes a dead letter, after retries of about
     * 13 seconds.
     *
     * <p>Without this call, the service does not start if the subject of any other event cannot have the key's text, or
     * if another field is named like the key. To find that out, Warren calls the key's function on made-up data. An event
     * whose subject is the key of no instance becomes a dead letter if another field identifies an active one.
     *
     * @param key its result must have the same text as the saga's key, so wrap it in the same id class
     */
    public <E> SagaDefinition<T> correlate(Class<E> event, Function<? super E, ?> key) {
        return with(it -> it.correlations.put(event, value -> key.apply(event.cast(value))));
    }

    /**
     * Sets which replies decide a step that publishes a command, also for the active instances. Without this call, a new
     * instance matches {@link ReplyMatching#BY_COMMAND}, and an active one keeps its rule.
     */
    public SagaDefinition<T> matchReplies(ReplyMatching matching) {
        Objects.requireNonNull(matching, "matching");
        return with(it -> it.replyMatching = matching);
    }

    /**
     * Publishes an event when every step has completed or was skipped. If this function or that of {@link #onFailure}
     * throws, the instance is parked in the step {@code (end)}.
     */
    public <E> SagaDefinition<T> onSuccess(Class<E> type, Function<? super T, ? extends E> event) {
        require(onSuccess == null, "already has onSuccess(…). Publish further events in steps");
        return with(it -> it.onSuccess = new SagaModel.Ending<>(type, (data, reason) -> event.apply(data)));
    }

    /**
     * Publishes an event once, when a failed or cancelled instance has finished its compensations.
     *
     * @param event receives the data and the reason, such as {@code room timed out}
     */
    public <E> SagaDefinition<T> onFailure(Class<E> type, BiFunction<? super T, String, ? extends E> event) {
        require(onFailure == null, "already has onFailure(…)");
        return with(it -> it.onFailure = new SagaModel.Ending<>(type, event::apply));
    }

    /**
     * Sets how long an instance is kept after it has ended. Until then, its key cannot start another instance and a
     * late success is compensated. Replies to an instance that has not started are kept equally long.
     *
     * @param retention from 1 to 3650 days; the default is 30 days
     */
    public SagaDefinition<T> retention(Duration retention) {
        return with(it -> it.retention = Rules.requireRetention(name, retention));
    }

    /**
     * Names the person whose data an instance contains; the default is the key. When the service erases that subject,
     * the instance is deleted as soon as it has ended.
     *
     * <p>An active instance first finishes or compensates, and the next cleanup deletes it. An instance that starts
     * after the service has handled the erasure is kept for the usual period, and so is the dead letter of a reply that
     * does not name the person.
     */
    public SagaDefinition<T> erasedWith(Function<? super T, ?> subject) {
        return with(it -> it.person = subject);
    }

    /** Moves stored instances from a step's former name to its current one. */
    public SagaDefinition<T> renamedStep(String formerName, String currentName) {
        return with(it -> it.renamedSteps.put(formerName, currentName));
    }

    /** Lets stored instances forget a step: those that wait in it continue, and it is no longer compensated. */
    public SagaDefinition<T> removedStep(String formerName) {
        return with(it -> it.removedSteps.add(formerName));
    }

    /** Lets the active instances that are past the place of an added step, sleep or loop continue without it. */
    public SagaDefinition<T> skipIfPassed(String step) {
        return ifPassed(step, false);
    }

    /**
     * Lets the active instances that are past the place of an added step, sleep or loop run it after their current
     * step. If it fails, they are compensated.
     */
    public SagaDefinition<T> runIfPassed(String step) {
        return ifPassed(step, true);
    }

    private SagaDefinition<T> ifPassed(String step, boolean runs) {
        require(!runsIfPassed.containsKey(step), "already has skipIfPassed(…) or runIfPassed(…) for step " + step);
        return with(it -> it.runsIfPassed.put(step, runs));
    }

    /**
     * Changes the JSON of data that was stored by an earlier release, whenever it is read. Data without a migration has
     * version 1, and migrations run in the order of their versions.
     *
     * @param version the version of the data after this migration, from 2
     */
    public SagaDefinition<T> migrateData(int version, Consumer<ObjectNode> migration) {
        return with(it -> Rules.addMigration(name, it.dataMigrations, version, migration));
    }

    /** Returns a copy with at most this many retries of each step and compensation, for short tests. */
    public SagaDefinition<T> limitRetries(int most) {
        return with(it -> it.stages.replaceAll(
                stage -> stage.stream().map(step -> step.limitRetries(most)).toList()));
    }

    public String name() {
        return name;
    }

    /** Returns the input that starts an instance, for a {@code Story} or a simulation. */
    public SagaInput start(T data) {
        return new SagaInput.Start(SagaModel.keyText(name, key.apply(data)), data);
    }

    /** Returns the saga as a Mermaid flowchart. */
    public String mermaid() {
        return model().mermaid();
    }

    /**
     * Returns the content of this definition, which the store and the verifier read.
     *
     * @throws IllegalArgumentException if the saga has no step, or refers to a step or event that it does not have
     */
    public SagaModel<T> model() {
        var model = unchecked();
        var steps = model.steps().stream().map(Step::name).toList();
        require(!steps.isEmpty(), "has no steps. Add one with step(…)");
        renamedSteps.forEach((former, current) -> require(
                steps.contains(current) && !steps.contains(former),
                "cannot rename step %s to %s, because its steps are %s".formatted(former, current, steps)));
        removedSteps.forEach(former -> require(!steps.contains(former), "still has the removed step " + former));
        runsIfPassed
                .keySet()
                .forEach(step -> require(
                        steps.contains(step),
                        "has no step %s to skip or run. Its steps are %s".formatted(step, steps)));
        correlations
                .keySet()
                .forEach(event -> require(
                        model.consumed().contains(event) && !starts.containsKey(event),
                        "correlates %s, which is neither a reply nor a cancellation".formatted(event.getName())));
        new DefinitionRules<>(model).checkComplete();
        return model;
    }

    private SagaModel<T> unchecked() {
        return new SagaModel<>(
                name,
                type,
                key,
                List.copyOf(stages),
                Collections.unmodifiableMap(starts),
                Collections.unmodifiableSet(cancellations),
                Map.copyOf(correlations),
                onSuccess,
                onFailure,
                retention,
                person,
                Map.copyOf(renamedSteps),
                Set.copyOf(removedSteps),
                Map.copyOf(runsIfPassed),
                Collections.unmodifiableNavigableMap(dataMigrations),
                Collections.unmodifiableMap(updates),
                Map.copyOf(updateSteps),
                replyMatching);
    }

    private SagaDefinition<T> with(Consumer<SagaDefinition<T>> change) {
        var copy = new SagaDefinition<>(name, type, key);
        copy.stages.addAll(stages);
        copy.starts.putAll(starts);
        copy.cancellations.addAll(cancellations);
        copy.correlations.putAll(correlations);
        copy.renamedSteps.putAll(renamedSteps);
        copy.removedSteps.addAll(removedSteps);
        copy.runsIfPassed.putAll(runsIfPassed);
        copy.dataMigrations.putAll(dataMigrations);
        copy.updates.putAll(updates);
        copy.updateSteps.putAll(updateSteps);
        copy.onSuccess = onSuccess;
        copy.onFailure = onFailure;
        copy.replyMatching = replyMatching;
        copy.retention = retention;
        copy.person = person;
        change.accept(copy);
        new DefinitionRules<>(copy.unchecked()).check();
        return copy;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw invalid(otherwise);
        }
    }

    private IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException("Saga %s %s".formatted(name, problem));
    }
}
