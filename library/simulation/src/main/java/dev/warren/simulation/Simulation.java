package dev.warren.simulation;

import dev.warren.WarrenBuilder;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.messaging.Decider;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.simulation.internal.Dice;
import dev.warren.simulation.internal.Fault;
import dev.warren.simulation.internal.World;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Tests deciders under injected faults. It runs them on Warren's production code, on one thread and in simulated time,
 * with an in-memory broker and database. Instances crash, commits and publisher confirms are lost, and messages arrive
 * twice, late or out of order.
 *
 * {@snippet :
 * Simulation.run(500, simulation -> {
 *     var trips = simulation.service(TRIPS, new TripSaga())
 *             .deadlines(Trip::deadline, trip -> new TimedOut(trip.id()));
 *     var rooms = simulation.service(ROOMS, new Rooms());
 *     trips.submit(new Book(id));
 *     simulation.settle();
 *     assertEquals(trips.state(id).isBooked(), rooms.state(id).isTaken());
 * });
 * }
 *
 * <p>The same seed reproduces the same run, unless the scenario uses other sources of randomness or time. Not
 * thread-safe.
 *
 * <p>Your SQL and your handlers are not simulated, and outages do not postpone deadlines. A run fails if it is still
 * busy after 20,000 steps. Warren logs every step, so set the logger {@code dev.warren} to {@code OFF}.
 *
 * @since 0.1.0
 */
public final class Simulation {

    private static final String SEED = "warren.world";

    private final List<SimulatedService<?, ?, ?, ?>> services = new ArrayList<>();
    private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
    private final World world;
    private boolean settled;

    private Simulation(long seed) {
        // These would blame a decider for what the engine does not promise it, or need a consumer that there may not
        // be.
        var dice = new Dice(seed, fault -> faults.merge(fault, 1, Integer::sum)).without(Fault.FORGOTTEN, Fault.POISON);
        world = new World(dice, 1 + dice.below(8), type -> true) {
            @Override
            protected void offer(List<Runnable> steps) {
                services.forEach(service -> service.offer(steps));
            }

            @Override
            protected boolean areClientsDone() {
                return services.stream().allMatch(SimulatedService::hasAnsweredAll);
            }
        };
    }

    /**
     * Runs a scenario once for each seed from 1 to {@code runs}, and blocks until all runs are done. If the system
     * property {@code warren.world} is set, only that seed is run.
     *
     * @param runs the number of runs, at least 1
     * @param scenario adds services, submits commands, calls {@link #settle} and checks the outcome
     * @throws AssertionError for the first run that fails, with its seed and the injected faults
     */
    public static void run(int runs, Consumer<Simulation> scenario) {
        if (runs < 1) {
            throw new IllegalArgumentException("The number of simulation runs must be at least 1 but was " + runs);
        }
        String only = System.getProperty(SEED);
        (only == null ? LongStream.rangeClosed(1, runs) : LongStream.of(Long.parseLong(only)))
                .forEach(seed -> replay(seed, scenario));
    }

    /**
     * Runs a scenario once with the given seed, for example to reproduce a failure.
     *
     * @throws AssertionError if the scenario fails or does not call {@link #settle}
     */
    public static void replay(long seed, Consumer<Simulation> scenario) {
        var simulation = new Simulation(seed);
        try {
            scenario.accept(simulation);
            if (!simulation.settled) {
                throw new IllegalStateException(
                        "The scenario never called settle(). Call it before you check the outcome");
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "%s%nInjected faults: %s%nTo reproduce this run, use -D%s=%s"
                            .formatted(e.getMessage(), simulation.faults, SEED, seed),
                    e);
        }
    }

    /**
     * Adds a service, which runs as one or two instances depending on the seed. The builder needs no database or
     * broker.
     */
    public <K extends Comparable<K>, S, I, F> SimulatedService<K, S, I, F> service(
            WarrenBuilder service, Decider<K, S, I, F> decider) {
        var declared = service.unwrap(FrameworkHooks.class);
        var added = new SimulatedService<>(world, declared.participant(), declared.contract(), decider);
        services.add(added);
        return added;
    }

    /**
     * Adds a service that runs a saga definition, with its timers. Start an instance by submitting
     * {@link SagaDefinition#start}; the key of its state is the saga's key as text.
     *
     * @param service gets the saga's events declared; it needs no database or broker
     * @param effects a fake handler for each effect that the saga calls
     * @throws IllegalArgumentException if an effect has no handler
     */
    public <T> SimulatedService<String, SagaState<T>, SagaInput, SagaCall> saga(
            WarrenBuilder service, SagaDefinition<T> saga, EffectHandler... effects) {
        var model = saga.model();
        service.publishes(model.published().toArray(Class<?>[]::new))
                .consumes(model.consumed().toArray(Class<?>[]::new));
        // This keeps every retry, but removes the jitter that would make a seed's run differ each time.
        return service(service, SagaDeciders.of(saga.limitRetries(Integer.MAX_VALUE)))
                .effects(SagaDeciders.effects(saga, List.of(effects)))
                .deadlines(
                        state -> state.nextDue()
                                .map(step -> state.step(step).due())
                                .orElse(null),
                        state -> new SagaInput.TimedOut(
                                saga.start(Objects.requireNonNull(state.data())).key(),
                                state.nextDue().orElseThrow()));
    }

    /** Returns a new id. Runs with the same seed get the same ids. */
    public UUID newId() {
        return world.newId();
    }

    /** Returns a random number from 0 (inclusive) to {@code bound} (exclusive), determined by the seed. */
    public int below(int bound) {
        return world.chance.below(bound);
    }

    /**
     * Runs the services, first with faults and then without, until no command, message or deadline is left. Call it
     * once, after submitting all commands.
     *
     * @throws AssertionError if the services never become idle, a message becomes a dead letter, or a decider throws an
     *     unexpected exception for a command
     * @throws IllegalStateException if it was already called in this run
     */
    public void settle() {
        if (settled) {
            throw new IllegalStateException(
                    "settle() can be called only once per run. Submit all commands before you call it");
        }
        settled = true;
        services.forEach(SimulatedService::start);
        if (!world.live(60 + below(600))) {
            throw new AssertionError("The simulation did not become idle within its step limit."
                    + " Check for deadlines or events that repeat forever. State: " + world.unrest());
        }
        services.forEach(SimulatedService::requireNoDefect);
        if (!world.broker.parked().isEmpty()) {
            throw new AssertionError("The simulation produced dead letters: " + world.broker.parked());
        }
    }
}
