package dev.warren.simulation;

import dev.warren.internal.codec.Contract;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.UnavailableException;
import dev.warren.simulation.internal.Process;
import dev.warren.simulation.internal.Waiting;
import dev.warren.simulation.internal.Wiring;
import dev.warren.simulation.internal.World;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A service in a {@link Simulation}, with its states held in memory. Configure it and submit commands before
 * {@link Simulation#settle}, and check its states and events afterwards. Not thread-safe.
 *
 * @param <K> the key of an aggregate
 * @param <S> the state of an aggregate
 * @param <I> the decider's input
 * @param <F> the decider's effect
 * @since 0.1.0
 */
public final class SimulatedService<K extends Comparable<K>, S, I, F> {

    private final World world;
    private final Participant participant;
    private final Contract<?> contract;
    private final Decider<K, S, I, F> decider;
    private final Map<K, S> states = new TreeMap<>();
    private final List<Process<K, S, I, F>> instances = new ArrayList<>();
    private final List<I> unasked = new ArrayList<>();
    private Optional<Waiting<S, I>> waiting = Optional.empty();
    private Optional<Effects<I, F>> effects = Optional.empty();
    private int unanswered;
    private @Nullable Throwable defect;

    SimulatedService(World world, Participant participant, Contract<?> contract, Decider<K, S, I, F> decider) {
        this.world = world;
        this.participant = participant;
        this.contract = contract;
        this.decider = decider;
    }

    /**
     * Enables deadlines in simulated time. This takes the place of {@link dev.warren.messaging.States#due}.
     *
     * @param deadline returns the deadline of a state, or null if it has none
     * @param passed returns the input that the decider receives when the deadline of a state expires
     */
    public SimulatedService<K, S, I, F> deadlines(Function<S, @Nullable Instant> deadline, Function<S, I> passed) {
        var open = new Waiting<>(states, deadline, passed);
        world.database(participant).deadlines = open::deadlines;
        waiting = Optional.of(open);
        return this;
    }

    /**
     * Sets the fake that performs the decider's effects. An instance may crash before or after any call, so the same
     * effect may be performed more than once.
     */
    public SimulatedService<K, S, I, F> effects(Effects<I, F> performer) {
        effects = Optional.of(performer);
        return this;
    }

    /**
     * Queues a command and returns immediately. During {@link Simulation#settle}, a simulated client sends the queued
     * commands in random order and retries each until it gets a response. The decider may therefore receive a command
     * more than once.
     */
    public void submit(I command) {
        unasked.add(command);
        unanswered++;
    }

    /**
     * Returns the committed state of an aggregate.
     *
     * @throws AssertionError if there is no state for the key
     */
    public S state(K key) {
        return Optional.ofNullable(states.get(key))
                .orElseThrow(() -> new AssertionError("%s has no state for key %s".formatted(participant.name(), key)));
    }

    /** Returns an unmodifiable view of all committed states, sorted by key. */
    public Map<K, S> states() {
        return Collections.unmodifiableMap(states);
    }

    /**
     * Returns the events that this service published, without duplicates, in the order of first arrival at the broker.
     */
    public List<Object> published() {
        return world.broker.published().stream()
                .filter(message -> participant.exchanges().contains(message.exchange())
                        && participant.name().equals(message.properties().getAppId()))
                .<Object>map(message -> contract.read(message.routingKey(), message.body()))
                .toList();
    }

    void start() {
        var database = world.database(participant);
        var table = new MemoryStates<>(database, decider, states, waiting);
        var kind = new Process.Kind<>(
                participant, List.of(contract), table, table, effects, database, database.tables(), new Wiring());
        for (int left = 1 + world.chance.below(2); left > 0; left--) {
            instances.add(world.start(kind));
        }
    }

    void offer(List<Runnable> steps) {
        if (!unasked.isEmpty()) {
            instances.stream().filter(Process::isFree).forEach(instance -> steps.add(() -> ask(instance)));
        }
    }

    private void ask(Process<K, S, I, F> instance) {
        I command = unasked.remove(world.chance.below(unasked.size()));
        var answer = instance.commands().submit(command);
        instance.whenKilled(() -> answer.cancel(false));
        answer.whenComplete((state, failure) -> {
            if (answer.isCancelled() || failure instanceof UnavailableException || failure instanceof SQLException) {
                unasked.add(command);
                return;
            }
            unanswered--;
            if (failure != null && !(failure instanceof NonRetryableException)) {
                defect = failure;
            }
        });
    }

    boolean hasAnsweredAll() {
        return unanswered == 0;
    }

    void requireNoDefect() {
        if (defect != null) {
            throw new AssertionError(
                    "%s threw an exception while processing a command: %s".formatted(participant.name(), defect),
                    defect);
        }
    }
}
