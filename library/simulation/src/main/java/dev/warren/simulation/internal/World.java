package dev.warren.simulation.internal;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.MessagingConfiguration.OutboxConfiguration;
import dev.warren.internal.jdbc.MessagingConfiguration.RegistryConfiguration;
import dev.warren.internal.support.Participant;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Services, their clients and everything around them, in one thread: each step is one delivery, batch, publish, confirm or
 * call of one process, as chance has it. First things go wrong; then they stop to, and the world must come to rest.
 */
public abstract class World {

    /** Rounds further apart than this would look like an outage, and move deadlines. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(4);

    private static final Duration FAR = Duration.ofMinutes(10);
    private static final int MOST_STEPS = 20_000;
    private static final int DEEPEST = 4;
    private static final long MIX = 0x9E3779B97F4A7C15L;

    public final Chance chance;
    public final SimulatedClock clock = new SimulatedClock();
    public final SimulatedBroker broker;
    final MessagingConfiguration messaging;
    private final Instant began = clock.instant();
    private final Map<String, MemoryDatabase> databases = new LinkedHashMap<>();
    private final List<Process<?, ?, ?, ?>> processes = new ArrayList<>();
    private final Map<String, Long> ways = new HashMap<>();
    private final List<Runnable> possible = new ArrayList<>();
    private long ids;
    private long schedule;
    private Instant beatsAt = began.plus(Process.BEATS_EVERY);
    private int ports = 8000;
    private long outages;
    private int depth;
    private int steps;
    private boolean healed;

    /** @param journalled whether the journal takes a type of event */
    protected World(Chance chance, int batchSize, Predicate<String> journalled) {
        this.chance = chance;
        this.broker = new SimulatedBroker(chance, journalled);
        this.messaging = new MessagingConfiguration(
                batchSize,
                8,
                Duration.ofMillis(200),
                4,
                64,
                Duration.ofSeconds(2),
                Duration.ofSeconds(60),
                List.of(),
                List.of(),
                new OutboxConfiguration(100_000, 100, 8, Duration.ofSeconds(5), Duration.ofSeconds(10)),
                new RegistryConfiguration(Duration.ofSeconds(5), Duration.ofSeconds(15)),
                MigrationsConfiguration.BY_APPLICATION,
                "json",
                null);
    }

    /** Adds what those outside of the services may do next. */
    protected abstract void offer(List<Runnable> steps);

    /** Whether the clients have nothing more to ask. */
    protected abstract boolean areClientsDone();

    /** Whether nothing is open that the engine does not know of. */
    protected boolean isSettled() {
        return true;
    }

    public MemoryDatabase database(Participant participant) {
        return databases.computeIfAbsent(participant.name(), it -> new MemoryDatabase(chance, began));
    }

    /** By service. */
    public Map<String, MemoryDatabase> databases() {
        return databases;
    }

    /** One more instance of a service. */
    public <K extends Comparable<K>, S, I, F> Process<K, S, I, F> start(Process.Kind<K, S, I, F> kind) {
        broker.declare(kind.participant());
        var process = new Process<>(this, processes.size() + 1, kind);
        processes.add(process);
        return process;
    }

    private Stream<Instant> deadlines() {
        return databases.values().stream().flatMap(database -> database.deadlines.get());
    }

    /**
     * Lives the world to its end.
     *
     * @param chaos for how many steps things may go wrong
     * @return false if it does not come to rest
     */
    public boolean live(int chaos) {
        while (steps < MOST_STEPS) {
            if (!healed && steps > chaos && areClientsDone() || steps > 4 * chaos) {
                heal();
            }
            if (!step()) {
                listen();
                return true;
            }
        }
        return false;
    }

    /**
     * Lives the world in coarse steps: each process finishes what it has begun.
     *
     * @param known whether the way on from here is known already
     * @return whether it was left for that reason
     */
    public boolean liveCoarsely(BooleanSupplier known) {
        while (!known.getAsBoolean()) {
            possible.clear();
            for (var process : processes) {
                process.offerCoarse(possible);
            }
            offer(possible);
            if (!possible.isEmpty()) {
                possible.get(chance.below(possible.size())).run();
            } else if (isAtRest()) {
                listen();
                return false;
            } else {
                idle();
            }
        }
        return true;
    }

    /** Equal only for worlds that go on alike: what each process has done, what waits in the queues, and what time it is. */
    public long state() {
        long state = clock.instant().toEpochMilli();
        for (var process : processes) {
            state = (state + process.history()) * MIX;
        }
        return (state + broker.waiting()) * MIX;
    }

    /** Until each process must list exactly the live ones: one expiry after it has received its own first heartbeat. */
    private void listen() {
        var longest = Process.BEATS_EVERY.plus(Process.EXPIRY);
        for (var waited = Duration.ZERO; waited.compareTo(longest) <= 0; waited = waited.plus(Process.BEATS_EVERY)) {
            clock.advance(Process.BEATS_EVERY.toMillis());
            beat();
        }
    }

    private void beat() {
        beatsAt = clock.instant().plus(Process.BEATS_EVERY);
        var living = processes.stream().filter(Process::isAlive).toList();
        var heartbeats = living.stream().map(Process::heartbeat).toList();
        living.forEach(process -> process.hear(heartbeats));
    }

    /** Who lives, and who each of them shows. */
    public Map<String, Set<String>> views() {
        return processes.stream().filter(Process::isAlive).collect(Collectors.toMap(Process::name, Process::shows));
    }

    private void heal() {
        if (!healed) {
            healed = true;
            chance.heal();
        }
    }

    /** False when nothing is left to do. */
    private boolean step() {
        possible.clear();
        collect();
        if (possible.isEmpty()) {
            if (isAtRest()) {
                if (healed) {
                    return false;
                }
                heal();
            }
            idle();
        } else {
            possible.get(chance.below(possible.size())).run();
            clock.advance(chance.millis(3));
        }
        steps++;
        disturb();
        return true;
    }

    private void collect() {
        for (var process : processes) {
            process.offer(possible);
        }
        offer(possible);
    }

    /** Nothing is left to do but to wait: for a deadline, or for a process to find one that has passed. */
    private void idle() {
        Instant now = clock.instant();
        Instant latest = deadlines()
                .min(Comparator.naturalOrder())
                // Days until the next deadline would take more steps than a world has.
                .filter(next -> next.isAfter(now.plus(FAR)) && isQuiet())
                .map(next -> next.minus(LONGEST_IDLE))
                .orElse(now.plus(LONGEST_IDLE));
        clock.advanceTo(deadlines()
                .map(deadline -> deadline.isAfter(now) ? deadline : now.plus(Process.LOOK_EVERY))
                .filter(latest::isAfter)
                .min(Comparator.naturalOrder())
                .orElse(latest));
        processes.forEach(Process::idle);
    }

    private void disturb() {
        if (!clock.instant().isBefore(beatsAt)) {
            beat();
        }
        if (chance.happens(Fault.PAUSE)) {
            long pause = chance.millis(12_000);
            clock.advance(pause);
            outages += pause;
        }
        if (chance.happens(Fault.FORGOTTEN)) {
            broker.repeat((participant, id) -> database(participant).inbox.remove(id));
        }
        if (chance.happens(Fault.BINDING_LOST)) {
            broker.loseBinding();
        }
        if (chance.happens(Fault.POISON)) {
            broker.poison(newId());
        }
    }

    /** Others go on while a process waits; for how long it wants to is left to chance there, and here. */
    void goOnWhileOneWaits() {
        Instant from = clock.instant();
        Instant until = from.plusMillis(chance.millis(2_000));
        depth++;
        if (depth <= DEEPEST) {
            for (int left = chance.below(12); left > 0; left--) {
                step();
            }
        }
        depth--;
        clock.advanceTo(until);
        if (depth == 0) {
            // Idle steps may have taken it further than it wanted to wait.
            outages += clock.since(from).toMillis();
        }
    }

    private boolean isAtRest() {
        return deadlines().findAny().isEmpty() && isQuiet() && areClientsDone() && isSettled();
    }

    private boolean isQuiet() {
        return !hasOutbox() && broker.isAtRest() && processes.stream().allMatch(Process::isIdle);
    }

    private boolean hasOutbox() {
        return databases.values().stream().anyMatch(MemoryDatabase::hasOutbox);
    }

    /** Describes what keeps it from becoming idle, for the report of a failure. */
    public String unrest() {
        return "open deadlines %s, outboxes empty %s, queues empty %s, clients done %s, settled %s, processes idle %s"
                .formatted(
                        deadlines().count(),
                        !hasOutbox(),
                        broker.isAtRest(),
                        areClientsDone(),
                        isSettled(),
                        processes.stream().map(Process::isIdle).toList());
    }

    /** The way of a business process goes through here. */
    void touch(BasicProperties message, int where) {
        String correlation = message.getCorrelationId();
        if (correlation != null) {
            long what = 31L * message.getType().hashCode() + where + schedule;
            ways.compute(correlation, (id, way) -> ((way == null ? 0 : way) + what) * MIX);
        }
    }

    /** One more step of the schedule that all ways share. */
    void schedule(int step) {
        schedule = (schedule + step) * MIX;
    }

    /** What tells the way of a business process through this world apart from all others. */
    public long way(String correlation) {
        return ways.getOrDefault(correlation, 0L);
    }

    public UUID newId() {
        long high = clock.instant().toEpochMilli() << 16 | 0x7000;
        return new UUID(high, 0x8000_0000_0000_0000L | ++ids);
    }

    int newPort() {
        return ++ports;
    }

    /** For how long something stood still on purpose. */
    public Duration outages() {
        return Duration.ofMillis(outages);
    }

    public Duration age() {
        return clock.since(began);
    }
}
