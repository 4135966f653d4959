package dev.warren.saga.comparison;

import static dev.warren.saga.comparison.Facts.any;

import dev.warren.messaging.Decision;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.comparison.Facts.Data;
import dev.warren.saga.comparison.Facts.Fact;
import dev.warren.saga.store.Command;
import dev.warren.saga.store.SagaEngine;
import dev.warren.saga.store.SagaKey;
import dev.warren.saga.store.StoredSaga;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs generated sagas of one or two services in memory, with participants that answer rightly and wrongly. The seed
 * decides everything, so two releases get the same inputs for as long as their results are the same.
 */
public final class Run {

    private static final int MOST_INPUTS = 250;

    private final Random random;
    private final List<List<String>> rows = new ArrayList<>();
    private final Map<String, SagaDefinition<Data>> sagas = new LinkedHashMap<>();
    private final Map<String, SagaEngine> engines = new HashMap<>();
    private final Map<SagaKey, StoredSaga> instances = new TreeMap<>();
    private final Map<String, SagaKey> senders = new HashMap<>();
    private final Map<String, Class<?>> commands = new HashMap<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<Runnable> pending = new ArrayList<>();
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");

    private Run(long seed) {
        random = new Random(seed);
    }

    /**
     * Returns the components of a {@link Row} for each input, as types that all class loaders share.
     *
     * @param matching the name of a {@link ReplyMatching}, or null
     */
    public static List<List<String>> of(long seed, @Nullable String matching) {
        var run = new Run(seed);
        run.define(matching);
        run.perform();
        return run.rows;
    }

    private void define(@Nullable String matching) {
        var refusals = new ArrayList<String>();
        var definitions = new Definitions(random, refusals);
        List<List<SagaDefinition<Data>>> services = List.of(new ArrayList<>(), new ArrayList<>());
        for (int level :
                any(random, List.of(List.of(0, 1), List.of(0, 0, 1), List.of(0, 1, 2), List.of(0, 0, 1, 2, 3)))) {
            var saga = definitions.saga("saga" + sagas.size(), level);
            saga = matching == null ? saga : saga.matchReplies(ReplyMatching.valueOf(matching));
            sagas.put(saga.name(), saga);
            services.get(random.nextInt(3) / 2).add(saga);
        }
        for (var service : services) {
            SagaEngine engine = Service.of(service);
            service.forEach(it -> engines.put(it.name(), engine));
        }
        rows.add(List.of("definitions", "", refusals.toString(), ""));
    }

    private void perform() {
        for (Data data : List.of(new Data("1", "a", ""), new Data("1", "b", ""), new Data("2", "a", ""))) {
            sagas.values().stream()
                    .filter(it -> it.model().starts().isEmpty())
                    .forEach(it -> pending.add(
                            () -> apply(engines.get(it.name()).start(it.name(), it.start(data), null), "start", null)));
            var event =
                    Facts.of(any(random, List.of(Facts.Noted.class, Facts.Withdrawn.class)), data.order(), data.part());
            pending.add(() -> publish(Wire.of(event, now), null));
        }
        while (rows.size() < MOST_INPUTS) {
            now = now.plusSeconds(1);
            var timed = instances.values().stream()
                    .filter(it -> it.deadline() != null)
                    .toList();
            if (!timed.isEmpty() && (pending.isEmpty() || random.nextInt(25) == 0)) {
                expire(any(random, timed));
            } else if (pending.isEmpty()) {
                return;
            } else {
                pending.remove(random.nextInt(pending.size())).run();
            }
        }
    }

    /** A whole hour hides the random delay of a retry after the pivot. */
    private void expire(StoredSaga instance) {
        now = now.plus(1, ChronoUnit.HOURS).truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.HOURS);
        apply(new Command.SagaDeadline(instance.key()), "timer", null);
    }

    private void publish(Wire wire, @Nullable SagaKey sender) {
        var consumers = sagas.values().stream()
                .filter(it -> it.model().consumed().contains(wire.event().getClass()))
                .toList();
        consumers.forEach(it -> pending.add(() -> deliver(wire, it.name())));
        boolean isCommand = Facts.COMMANDS.contains(wire.event().getClass()) || wire.event() instanceof Facts.Release;
        if (sender != null && isCommand) {
            senders.put(wire.id(), sender);
            commands.put(wire.id(), wire.event().getClass());
            if (consumers.isEmpty()) {
                pending.add(() -> answer(wire, sender));
            }
        }
    }

    private void answer(Wire command, SagaKey sender) {
        Fact asked = command.event();
        Class<?> expected = sagas.get(sender.saga()).model().steps().stream()
                .filter(it -> it.action() instanceof Step.Publish<?> action && action.type() == asked.getClass())
                .<Class<?>>flatMap(it -> Stream.ofNullable(it.completedBy()))
                .findFirst()
                .orElse(asked instanceof Facts.Release ? Facts.Released.class : Facts.Done.class);
        Wire reply = Wire.of(Facts.of(expected, asked.order(), asked.part()), now);
        switch (random.nextInt(14)) {
            case 0 -> {}
            case 1 -> publish(reply, null);
            case 2 -> publish(reply.naming(command), null);
            case 3 -> publish(Wire.of(Facts.of(expected, "2", "a"), now).causedBy(command), null);
            case 4, 5 -> {
                Class<?> other = any(random, random.nextBoolean() ? Facts.REFUSALS : Facts.SUCCESSES);
                publish(
                        Wire.of(Facts.of(other, asked.order(), asked.part()), now)
                                .causedBy(command),
                        null);
            }
            case 6 -> {
                publish(reply.causedBy(command), null);
                pending.add(() -> answer(command, sender));
            }
            default -> publish(reply.causedBy(command), null);
        }
    }

    private void deliver(Wire wire, String saga) {
        apply(engines.get(saga).toInput(wire.to(saga), 1), wire.event() + " " + number(wire), wire);
    }

    private void apply(Command command, String input, @Nullable Wire delivered) {
        SagaKey key = command.key();
        StoredSaga before = instances.get(key);
        String facts = delivered == null ? "" : facts(delivered, key);
        String result = Row.NO_EFFECT;
        String history = "";
        switch (engines.get(key.saga()).decide(before, command, now)) {
            case Decision.Ignored<StoredSaga, SagaEngine.SagaEffect> it -> {}
            case Decision.Contradiction<StoredSaga, SagaEngine.SagaEffect> it -> result = Row.DEAD_LETTER + it.reason();
            case Decision.Decided<StoredSaga, SagaEngine.SagaEffect> it -> {
                history = it.state().newHistory().isEmpty()
                        ? ""
                        : it.state().newHistory().getLast().actions().toString();
                String outputs = outputs(it, delivered);
                String state = describe(it.state());
                if (!outputs.isEmpty() || !state.equals(describe(before))) {
                    instances.put(key, it.state());
                    result = state + outputs;
                }
            }
        }
        rows.add(List.of(key.saga() + " " + key.key() + ": " + input, facts, result, history));
    }

    private String outputs(Decision.Decided<StoredSaga, SagaEngine.SagaEffect> decided, @Nullable Wire delivered) {
        var text = new StringBuilder();
        SagaKey key = decided.state().key();
        for (var event : decided.published()) {
            Wire plain = Wire.of((Fact) event.event(), now);
            plain = delivered == null ? plain : plain.causedBy(delivered);
            Wire wire = plain.with(decided.state().address(event.sequence(), plain.message()));
            text.append(Row.PUBLISHES + wire.event() + " " + number(wire));
            publish(wire, key);
        }
        for (var effect : decided.effects()) {
            var call = (SagaCall) effect.effect();
            text.append(Row.CALLS + call.effect() + " " + call.request() + " attempt " + call.attempt());
            pending.add(() -> {
                var outcome =
                        random.nextInt(4) > 0 ? call.succeeded(true) : call.failed("failed", random.nextBoolean());
                apply(new Command.SagaCommand(key, outcome), "end of the call of " + call.step(), null);
            });
        }
        return text.toString();
    }

    /** Ids are random, so they are numbered in the order of their first use. */
    private String number(Wire wire) {
        return Stream.of(wire.id(), wire.cause(), wire.answers())
                .map(id -> id == null ? "-" : "#" + numbers.computeIfAbsent(id, it -> numbers.size()))
                .toList()
                .toString();
    }

    /** Finds what the accepted differences depend on, without the headers from which Warren concludes it. */
    private String facts(Wire wire, SagaKey receiver) {
        SagaKey cause = senders.get(wire.cause());
        SagaKey answered = senders.get(wire.answers());
        SagaKey sender = answered != null ? answered : cause;
        Class<?> type = wire.event().getClass();
        var facts = new ArrayList<String>();
        if (sender != null && !sender.key().equals(receiver.key())) {
            var saga = sagas.get(sender.saga());
            Class<?> command = commands.get(answered != null ? wire.answers() : wire.cause());
            if (saga.model().steps().stream().flatMap(Step::replies).anyMatch(type::equals)) {
                if (!engines.get(sender.saga()).equals(engines.get(receiver.saga()))) {
                    facts.add(awaits(saga, command, type) ? Row.SENDER_IN_OTHER_SERVICE_AWAITS_IT : "");
                } else if (saga.decider().toInput(wire.event(), 1).key().equals(sender.key())) {
                    facts.add(Row.SENDER_GETS_IT);
                }
            }
        }
        if (answered != null
                && !answered.saga().equals(receiver.saga())
                && answered.key().equals(receiver.key())) {
            facts.add(Row.FINAL_EVENT_FOR_SAME_KEY);
        }
        boolean answersCommands = sagas.get(receiver.saga()).model().steps().stream()
                .anyMatch(it -> it.action() != null && it.replies().anyMatch(type::equals));
        if (answersCommands && !receiver.equals(cause) && !receiver.equals(answered)) {
            facts.add(Row.NAMES_NO_OWN_COMMAND);
        }
        return facts.toString();
    }

    private static boolean awaits(SagaDefinition<Data> saga, Class<?> command, Class<?> reply) {
        return saga.model().steps().stream()
                .filter(it -> it.replies().anyMatch(reply::equals))
                .anyMatch(it -> command == Facts.Release.class
                        ? it.replies().anyMatch(Facts.Released.class::equals) && reply != it.completedBy()
                        : !(it.action() instanceof Step.Publish<?> action) || action.type() == command);
    }

    private static String describe(@Nullable StoredSaga instance) {
        var state = instance == null
                ? new SagaState<>(SagaStatus.NOT_STARTED, null, Map.of(), null, false, 0)
                : (SagaState<?>) instance.state();
        var steps = new TreeMap<String, List<?>>();
        state.steps()
                .forEach((name, it) -> steps.put(
                        name,
                        Stream.of(
                                        it.status(),
                                        it.attempts(),
                                        it.succeeded(),
                                        it.round(),
                                        it.compensations(),
                                        it.sent(),
                                        it.reply(),
                                        it.problem())
                                .map(String::valueOf)
                                .toList()));
        return state.status() + " " + state.reason() + " " + state.data() + " " + steps;
    }
}
