package dev.warren.saga;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.messaging.Decider;
import dev.warren.messaging.events.Subjects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apiguardian.api.API;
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
 * <p>If a step fails or times out, the steps that may have taken effect are compensated in reverse order. A reply that
 * arrives before its step is kept, and a success that arrives after the compensation is compensated again.
 *
 * @param <T> the saga's data, usually a record; it should be immutable, and is stored as JSON of up to 1 MiB
 */
@API(status = STABLE)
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
    private final NavigableMap<Integer, Consumer<ObjectNode>> dataMigrations = new TreeMap<>();
    private SagaModel.@Nullable Ending<T> onSuccess;
    private SagaModel.@Nullable Ending<T> onFailure;
    private Duration retention = Rules.DEFAULT_RETENTION;
    private Function<? super T, ?> person;

    private SagaDefinition(String name, Class<T> type, Function<? super T, ?> key) {
        this.name = name;
        this.type = type;
        this.key = key;
        this.person = key;
    }

    /**
     * Begins a definition.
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
        return with(it -> it.stages.add(List.copyOf(builder.steps)));
    }

    /** Starts an instance when an event arrives, unless an instance with the same key has already started. */
    public <E> SagaDefinition<T> startsOn(Class<E> event, Function<? super E, ? extends T> data) {
        return with(it -> it.starts.put(event, value -> data.apply(event.cast(value))));
    }

    /** Cancels an instance when an event arrives. An instance that has completed is not affected. */
    public SagaDefinition<T> cancelsOn(Class<?> event) {
        return with(it -> it.cancellations.add(event));
    }

    /** Sets where a reply or cancellation has the saga's key. The default is the event's subject. */
    public <E> SagaDefinition<T> correlate(Class<E> event, Function<? super E, ?> key) {
        return with(it -> it.correlations.put(event, value -> key.apply(event.cast(value))));
    }

    /** Publishes an event when every step has completed or was skipped. */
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

    /** Returns the input that starts an instance, for a test of the {@link #decider()}. */
    public SagaInput start(T data) {
        return new SagaInput.Start(SagaModel.keyText(name, key.apply(data)), data);
    }

    /**
     * Returns the saga as a decider, for a {@code Story} or a simulation. It takes the first field of an event as the
     * key, unless {@link #correlate} names another.
     */
    public Decider<String, SagaState<T>, SagaInput, SagaCall> decider() {
        return new SagaDecider<>(
                model(), event -> Subjects.first(event.getClass()).apply(event));
    }

    /** Returns the saga as a Mermaid flowchart. */
    public String mermaid() {
        return model().mermaid();
    }

    /** @throws IllegalArgumentException if the saga has no step, or refers to a step or event that it does not have */
    @API(status = INTERNAL)
    public SagaModel<T> model() {
        var model = unchecked();
        var steps = model.steps().stream().map(Step::name).toList();
        require(!steps.isEmpty(), "has no steps. Add one with step(…)");
        renamedSteps.forEach((former, current) -> require(
                steps.contains(current) && !steps.contains(former),
                "cannot rename step %s to %s, because its steps are %s".formatted(former, current, steps)));
        removedSteps.forEach(former -> require(!steps.contains(former), "still has the removed step " + former));
        correlations
                .keySet()
                .forEach(event -> require(
                        model.consumed().contains(event) && !starts.containsKey(event),
                        "correlates %s, which is neither a reply nor a cancellation".formatted(event.getName())));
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
                Collections.unmodifiableNavigableMap(dataMigrations));
    }

    private SagaDefinition<T> with(Consumer<SagaDefinition<T>> change) {
        var copy = new SagaDefinition<>(name, type, key);
        copy.stages.addAll(stages);
        copy.starts.putAll(starts);
        copy.cancellations.addAll(cancellations);
        copy.correlations.putAll(correlations);
        copy.renamedSteps.putAll(renamedSteps);
        copy.removedSteps.addAll(removedSteps);
        copy.dataMigrations.putAll(dataMigrations);
        copy.onSuccess = onSuccess;
        copy.onFailure = onFailure;
        copy.retention = retention;
        copy.person = person;
        change.accept(copy);
        var model = copy.unchecked();
        var seen = new HashSet<Object>();
        for (Step<T> step : model.steps()) {
            require(seen.add(step.name()), "has two steps named " + step.name());
        }
        for (Class<?> event : model.consumed()) {
            require(
                    seen.add(event),
                    "uses %s twice, so a duplicate could be taken for the other use. Use two event types"
                            .formatted(event.getName()));
        }
        return copy;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException("Saga %s %s".formatted(name, otherwise));
        }
    }
}
