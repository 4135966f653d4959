package dev.warren.simulation.internal;

import dev.warren.internal.codec.Contract;
import dev.warren.internal.decider.BatchLoop;
import dev.warren.internal.decider.BatchLoop.Infrastructure;
import dev.warren.internal.decider.Database;
import dev.warren.internal.decider.DeciderService;
import dev.warren.internal.events.Machine;
import dev.warren.internal.requests.KnownInstances;
import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.States;
import dev.warren.messaging.registry.Profile;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One process of a service: production's core over simulated surroundings. It can crash at any step, and start again. */
public final class Process<K extends Comparable<K>, S, I, F> implements Machine {

    /**
     * What all processes of a service share.
     *
     * @param contracts one after the other with each start, so that several versions are under way at once
     */
    public record Kind<K extends Comparable<K>, S, I, F>(
            Participant participant,
            List<Contract<?>> contracts,
            Decider<K, S, I, F> decider,
            States<K, S, I> states,
            Optional<Effects<I, F>> effects,
            MemoryDatabase database,
            Database tables,
            Wiring wiring) {}

    /** Something that it may do next. */
    private final class Step implements Runnable {

        private static final int KINDS = 8;

        interface Work {
            void run() throws InterruptedException;
        }

        private final int kind;
        private final BooleanSupplier isPossible;
        private final Work work;

        Step(int kind, BooleanSupplier isPossible, Work work) {
            this.kind = kind;
            this.isPossible = isPossible;
            this.work = work;
        }

        boolean isPossible() {
            return isFree() && isPossible.getAsBoolean();
        }

        @Override
        public void run() {
            world.schedule(number * KINDS + kind);
            history = history * 31 + kind;
            try {
                work.run();
                cutSomething();
            } catch (Crash crash) {
                kill();
            } catch (InterruptedException e) {
                throw new IllegalStateException("The simulation thread was interrupted", e);
            }
        }
    }

    static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    static final Duration BEATS_EVERY = Duration.ofSeconds(5);
    static final Duration EXPIRY = Duration.ofSeconds(15);
    private static final Duration BIND_EVERY = Duration.ofSeconds(60);
    private static final int PREFETCH = 8;
    private static final MeterRegistry NO_METERS = new CompositeMeterRegistry();

    private final World world;
    private final int number;
    private final Kind<K, S, I, F> kind;
    private final List<Runnable> whenKilled = new ArrayList<>();
    private BatchLoop<?, K, S, I, F> core;
    private SimulatedRelay relay;
    private SimulatedBroker.Consumer consumer;
    /** The work of threads that run in a random order. */
    private List<Runnable> tasks;

    private Heartbeat heartbeat;
    private KnownInstances view;
    private Instant looksAt = Instant.MIN;
    private Instant bindsAt = Instant.MIN;

    private int starts;

    private int waiting;
    private long history;
    private boolean alive;
    private boolean busy;

    private final Step deliver = new Step(0, () -> consumer.hasNext(PREFETCH), this::deliver);
    private final Step round = new Step(1, () -> waiting > 0 || isTimeToLook() && hasWork(), this::round);
    private final Step publish = new Step(2, () -> relay.canPublish(), this::publish);
    private final Step confirm = new Step(3, () -> relay.canConfirm(), () -> relay.confirm());
    private final Step effect = new Step(4, () -> !tasks.isEmpty(), this::perform);
    private final Step listen = new Step(5, () -> !consumer.isOpen(), this::listen);
    private final Step connect = new Step(6, () -> !relay.isConnected() || relay.isDead(), this::reconnect);
    private final Step start = new Step(7, () -> false, this::start);
    private final List<Step> ofTheLiving = List.of(deliver, round, publish, confirm, effect, listen, connect);
    /** What a process does before it takes another delivery, in a world of coarse steps. */
    private final List<Step> toTheEnd = List.of(listen, connect, round, publish, confirm);

    Process(World world, int number, Kind<K, S, I, F> kind) {
        this.world = world;
        this.number = number;
        this.kind = kind;
        start();
    }

    public Commands<I, S> commands() {
        waiting++;
        return core.commands();
    }

    boolean isAlive() {
        return alive;
    }

    /** Whether it may take a command. */
    public boolean isFree() {
        return isAlive() && !busy;
    }

    /** Notifies the callers that wait for an answer of this process when there will be none. */
    public void whenKilled(Runnable told) {
        whenKilled.add(told);
    }

    Heartbeat heartbeat() {
        return heartbeat;
    }

    String name() {
        return heartbeat.service() + "@" + heartbeat.port();
    }

    /** Hears the heartbeats of all that live, if it can. */
    void hear(Iterable<Heartbeat> heartbeats) {
        if (consumer.isOpen()) {
            heartbeats.forEach(other -> view.hear(other, now()));
        }
    }

    Set<String> shows() {
        return view.instances(now()).stream()
                .map(instance -> instance.service() + "@" + instance.port())
                .collect(Collectors.toSet());
    }

    /** Whether nothing is under way in it. */
    boolean isIdle() {
        return isFree() && consumer.isOpen() && relay.isThrough() && tasks.isEmpty() && waiting == 0;
    }

    void offer(List<Runnable> offered) {
        if (!isAlive() && !busy) {
            offered.add(start);
        }
        for (Step step : ofTheLiving) {
            if (step.isPossible()) {
                offered.add(step);
            }
        }
    }

    /** Offers what it may do next, each to be done to its end. */
    void offerCoarse(List<Runnable> offered) {
        if (!isAlive()) {
            offered.add(() -> takeToTheEnd(start));
        }
        Stream.concat(Stream.of(deliver, effect).filter(Step::isPossible), left().stream())
                .forEach(step -> offered.add(() -> takeToTheEnd(step)));
    }

    private void takeToTheEnd(Step first) {
        first.run();
        left().ifPresent(this::takeToTheEnd);
    }

    private Optional<Step> left() {
        return toTheEnd.stream().filter(Step::isPossible).findFirst();
    }

    /** What it has done so far. */
    long history() {
        return history;
    }

    private boolean isTimeToLook() {
        return !now().isBefore(looksAt);
    }

    /** A round without arrivals, outbox and a deadline that has passed would find nothing to do. */
    private boolean hasWork() {
        return kind.database().hasOutbox()
                || kind.database().deadlines.get().anyMatch(deadline -> !deadline.isAfter(now()));
    }

    /** Time passes: a service that can publish reports that once a second, which is all that its rounds would do now. */
    void idle() {
        if (isFree() && relay.isConnected() && !hasWork()) {
            kind.database().publishes(now());
            bindIfDue();
        }
    }

    private void bindIfDue() {
        if (!now().isBefore(bindsAt)) {
            bind();
        }
    }

    private void deliver() {
        var delivery = consumer.next();
        world.touch(delivery.properties(), -number);
        history = history * 31 + delivery.properties().getMessageId().hashCode();
        core.receive(delivery);
        waiting++;
        kind.wiring().received(consumer);
    }

    private void round() throws InterruptedException {
        looksAt = now().plus(LOOK_EVERY);
        busy = true;
        try {
            core.round(Duration.ZERO);
            waiting = Math.max(0, waiting - world.messaging.batchSize());
        } finally {
            busy = false;
        }
        bindIfDue();
    }

    private void publish() throws InterruptedException {
        world.touch(relay.publish().properties(), number);
    }

    private void perform() {
        tasks.remove(world.chance.below(tasks.size())).run();
        waiting++;
        if (!alive) {
            throw new Crash();
        }
    }

    private void listen() {
        consumer = world.broker.consume(kind.participant());
    }

    private void reconnect() {
        if (relay.isConnected()) {
            relay.cut();
        }
        relay.connect();
    }

    private void cutSomething() {
        if (world.chance.happens(Fault.CONSUMING_CUT)) {
            consumer.close();
            view.deaf(now());
        }
        if (relay.isConnected() && world.chance.happens(Fault.PUBLISHING_CUT)) {
            relay.cut();
        }
        world.chance.crashIf(Fault.CRASH_IDLE);
    }

    private void bind() {
        bindsAt = now().plus(BIND_EVERY);
        kind.wiring().bind(world.broker, kind.participant());
    }

    private void start() {
        relay = kind.wiring().relay(world.chance, world.broker);
        tasks = new ArrayList<>();
        consumer = world.broker.consume(kind.participant());
        var id = world.newId();
        heartbeat = new Heartbeat(
                id,
                kind.participant().name(),
                "127.0.0.1",
                world.newPort(),
                "0",
                now(),
                BEATS_EVERY,
                List.of(),
                Profile.UNKNOWN,
                -1);
        view = new KnownInstances(id, EXPIRY);
        waiting = 0;
        core = new BatchLoop<>(
                new DeciderService<>(
                        kind.participant(),
                        kind.contracts().get(starts++ % kind.contracts().size()),
                        kind.decider(),
                        kind.states(),
                        kind.effects().map(this::mayCrash)),
                world.messaging,
                new Infrastructure(kind.tables(), relay, this, NO_METERS));
        alive = true;
        core.open();
        bind();
    }

    /** The world before and after a call is another: whatever the process knew of it is gone. */
    private Effects<I, F> mayCrash(Effects<I, F> effects) {
        return effect -> {
            crashIf(Fault.CRASH_BEFORE_CALL);
            I result = effects.perform(effect);
            crashIf(Fault.CRASH_AFTER_CALL);
            return result;
        };
    }

    /** The runtime keeps errors of an effect to itself, so the process is marked as well. */
    private void crashIf(Fault fault) {
        if (world.chance.happens(fault)) {
            kill();
            throw new Crash();
        }
    }

    private void kill() {
        if (consumer.isOpen()) {
            consumer.close();
        }
        alive = false;
        world.schedule(-number);
        var told = List.copyOf(whenKilled);
        whenKilled.clear();
        told.forEach(Runnable::run);
    }

    @Override
    public Clock clock() {
        return world.clock;
    }

    @Override
    public Instant now() {
        return world.clock.instant();
    }

    @Override
    public ExecutorService effectThreads() {
        // What a process that has crashed still asks for is nothing to the next.
        var asked = tasks;
        return Proxies.of(ExecutorService.class, (method, arguments) -> {
            if (!method.equals("execute")) {
                throw Proxies.unknown("threads", method);
            }
            asked.add((Runnable) arguments[0]);
            return null;
        });
    }

    @Override
    public Executor answerThreads() {
        return Runnable::run;
    }

    /** No publisher is delayed, because the simulated broker always keeps up. */
    @Override
    public Executor after(Duration time) {
        return Runnable::run;
    }

    /** Waiting is what others work in. */
    @Override
    public boolean happens(CountDownLatch event, Duration within) {
        world.goOnWhileOneWaits();
        world.chance.crashIf(Fault.CRASH_IDLE);
        return false;
    }
}
