package dev.warren.simulation;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.WarrenBuilder;
import dev.warren.messaging.Contract;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Participant;
import dev.warren.simulation.internal.Dice;
import dev.warren.simulation.internal.Fault;
import dev.warren.simulation.internal.World;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apiguardian.api.API;

/**
 * Your deciders on the engine's own code, in one thread and in simulated time, while processes crash at every boundary, messages come twice, late
 * and in any order, and commits and confirms get lost:
 *
 * {@snippet :
 * Simulation.run(500, world -> {
 *     var trips = world.service(TRIPS, new TripSaga()).deadlines(Trip::deadline, trip -> new TimedOut(trip.id()));
 *     var rooms = world.service(ROOMS, new Rooms());
 *     trips.submit(new Book(id));
 *     world.settle();
 *     assertEquals(trips.state(id).isBooked(), rooms.state(id).isTaken());
 * });
 * }
 *
 * A seed gives the same world again, as long as the scenario has no chance and no clock of its own.
 */
@API(status = STABLE)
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
     * Lives a scenario in the worlds with the seeds from 1 on, or in the one that the system property {@code warren.world} names.
     *
     * @throws AssertionError of the first world that fails, with its seed and its faults
     */
    public static void run(int worlds, Consumer<Simulation> scenario) {
        if (worlds < 1) {
            throw new IllegalArgumentException("there must be at least 1 world but there were " + worlds);
        }
        String only = System.getProperty(SEED);
        (only == null ? LongStream.rangeClosed(1, worlds) : LongStream.of(Long.parseLong(only)))
                .forEach(seed -> replay(seed, scenario));
    }

    /** Lives a scenario in one world. */
    public static void replay(long seed, Consumer<Simulation> scenario) {
        var simulation = new Simulation(seed);
        try {
            scenario.accept(simulation);
            if (!simulation.settled) {
                throw new IllegalStateException("nothing has happened: call settle() before you look at the outcome");
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "%s%nfaults: %s%nagain with -D%s=%s".formatted(e.getMessage(), simulation.faults, SEED, seed), e);
        }
    }

    /** Adds a service, with one instance or two; its builder needs neither database nor broker. */
    public <K extends Comparable<K>, S, I, F> SimulatedService<K, S, I, F> service(
            WarrenBuilder service, Decider<K, S, I, F> decider) {
        return service(service.participant(), service.contract(), decider);
    }

    /** The same for a service with a contract of its own. */
    public <K extends Comparable<K>, S, I, F> SimulatedService<K, S, I, F> service(
            Participant participant, Contract<?> contract, Decider<K, S, I, F> decider) {
        var service = new SimulatedService<>(world, participant, contract, decider);
        services.add(service);
        return service;
    }

    /** An id that is the same whenever this world is lived. */
    public UUID newId() {
        return world.newId();
    }

    /** A number from 0 and below the bound, by this world's seed. */
    public int below(int bound) {
        return world.chance.below(bound);
    }

    /**
     * Lets everything happen, once: first with faults, then without, until no message and no deadline is left.
     *
     * @throws AssertionError if that is never so, a message has become a dead letter, or a decider has thrown over a command
     */
    public void settle() {
        if (settled) {
            throw new IllegalStateException("a world settles once: submit all commands before");
        }
        settled = true;
        services.forEach(SimulatedService::start);
        if (!world.live(60 + below(600))) {
            throw new AssertionError("the world does not come to rest: " + world.unrest());
        }
        services.forEach(SimulatedService::requireNoDefect);
        if (!world.broker.parked().isEmpty()) {
            throw new AssertionError("there are dead letters: " + world.broker.parked());
        }
    }
}
