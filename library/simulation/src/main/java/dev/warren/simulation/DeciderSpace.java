package dev.warren.simulation;

import static dev.warren.simulation.Move.Kind.BEYOND_BOUNDS;
import static dev.warren.simulation.Move.Kind.OPTIONAL;
import static dev.warren.simulation.Move.Kind.RELIABLE;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import dev.warren.simulation.DeciderWorld.Bound;
import dev.warren.simulation.DeciderWorld.Kind;
import dev.warren.simulation.DeciderWorld.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The states of a hand-written decider with hand-written participants. {@link DeciderVerifier} sets the fields. */
final class DeciderSpace<S, I, F> implements StateSpace<DeciderWorld<S>> {

    private static final String TIMER = "The deadline";

    final List<I> commands = new ArrayList<>();
    final List<FakeParticipant<?>> participants = new ArrayList<>();
    final List<Map.Entry<String, Predicate<Snapshot<S>>>> invariants = new ArrayList<>();
    final List<Map.Entry<String, Predicate<Snapshot<S>>>> endInvariants = new ArrayList<>();
    final Map<Bound, Integer> bounds = new EnumMap<>(Map.of(Bound.DUPLICATES, 1, Bound.LOST_EFFECTS, 1));
    Function<? super S, @Nullable Instant> deadline = state -> null;

    @Nullable
    Function<? super S, ? extends I> onDeadline;

    private final Decider<?, S, I, F> decider;
    private final I start;
    private final Predicate<? super S> hasEnded;

    /** Orders the moves in the same way in every JVM, whatever the hash codes of the messages. */
    private final Map<Message, Integer> firstSeen = new HashMap<>();

    DeciderSpace(Decider<?, S, I, F> decider, I start, Predicate<? super S> hasEnded) {
        this.decider = decider;
        this.start = start;
        this.hasEnded = hasEnded;
    }

    @Override
    public DeciderWorld<S> initial() {
        var states = participants.stream().<Object>map(it -> it.initial).toList();
        var world = new DeciderWorld<S>(null, Story.START_TIME, states, Map.of(), Map.of());
        world = send(world, new Message(Kind.START, -1, start));
        for (I command : commands) {
            world = send(world, new Message(Kind.COMMAND, -1, command));
        }
        return world;
    }

    @Override
    public Key key(DeciderWorld<S> world) {
        return new Key(world, new BitSet(0));
    }

    private DeciderWorld<S> send(DeciderWorld<S> world, Message message) {
        firstSeen.putIfAbsent(message, firstSeen.size());
        return world.plus(message);
    }

    @Override
    public List<Move<DeciderWorld<S>>> moves(DeciderWorld<S> world) {
        var moves = new ArrayList<Move<DeciderWorld<S>>>();
        var messages = new ArrayList<>(world.inFlight().keySet());
        messages.sort(Comparator.comparing(it -> firstSeen.getOrDefault(it, 0)));
        for (Message message : messages) {
            switch (message.kind()) {
                case START, COMMAND, REPLY -> addDelivery(moves, world, message);
                case EVENT, EFFECT -> addReactions(moves, world, message);
            }
        }
        S state = world.state();
        if (state != null && onDeadline != null && deadline.apply(state) != null) {
            I input = onDeadline.apply(state);
            var kind = allows(world, Bound.DEADLINES) ? RELIABLE : BEYOND_BOUNDS;
            moves.add(new Move<>(kind, TIMER, "expires", input, () -> expire(world, input)));
        }
        return moves;
    }

    private boolean allows(DeciderWorld<S> world, Bound bound) {
        return world.used(bound) < bounds.getOrDefault(bound, Integer.MAX_VALUE);
    }

    @SuppressWarnings("unchecked") // the decider throws ClassCastException for a reply that is not an input
    private void addDelivery(List<Move<DeciderWorld<S>>> moves, DeciderWorld<S> world, Message message) {
        I input = (I) message.content();
        String name = input.getClass().getSimpleName();
        boolean isCommand = message.kind() == Kind.COMMAND;
        var rest = world.minus(message);
        moves.add(new Move<>(
                isCommand ? OPTIONAL : RELIABLE, name, "arrives", input, () -> decide(rest, input, isCommand)));
        if (!isCommand && allows(world, Bound.DUPLICATES)) {
            moves.add(new Move<>(
                    OPTIONAL,
                    name,
                    "arrives, and will arrive again",
                    input,
                    () -> decide(world.using(Bound.DUPLICATES), input, false)));
        }
    }

    private void addReactions(List<Move<DeciderWorld<S>>> moves, DeciderWorld<S> world, Message message) {
        int index = message.participant();
        FakeParticipant<?> participant = participants.get(index);
        String name = message.content().getClass().getSimpleName();
        var rest = world.minus(message);
        for (Reaction<?> reaction : participant.react(world.participants().get(index), message.content())) {
            String action = "receives " + name + ", becomes " + reaction.state
                    + (reaction.replies.isEmpty() ? " and stays silent" : " and replies");
            moves.add(new Move<>(RELIABLE, participant.name, action, null, () -> react(rest, index, reaction)));
        }
        if (message.kind() == Kind.EFFECT && allows(world, Bound.LOST_EFFECTS)) {
            moves.add(new Move<>(OPTIONAL, name, "is lost in a crash", null, () -> rest.using(Bound.LOST_EFFECTS)));
        }
    }

    private DeciderWorld<S> react(DeciderWorld<S> world, int index, Reaction<?> reaction) {
        var next = world.withParticipant(index, reaction.state);
        for (Object reply : reaction.replies) {
            Object input = reply instanceof Reaction.Event it ? decider.toInput(it.event(), it.sequence()) : reply;
            next = send(next, new Message(Kind.REPLY, index, input));
        }
        return next;
    }

    private DeciderWorld<S> expire(DeciderWorld<S> world, I input) {
        var due = world.at(expiry(world));
        var next = decide(bounds.containsKey(Bound.DEADLINES) ? due.using(Bound.DEADLINES) : due, input, false);
        if (Objects.equals(next.state(), world.state())) {
            throw new Finding("It neither clears nor moves its expired deadline, so it can wait forever");
        }
        return next;
    }

    private Instant expiry(DeciderWorld<S> world) {
        Instant due = Objects.requireNonNull(deadline.apply(Objects.requireNonNull(world.state())));
        return due.isAfter(world.now()) ? due : world.now();
    }

    private DeciderWorld<S> decide(DeciderWorld<S> world, I input, boolean mayBeRejected) {
        if (!decider.key(input).equals(decider.key(start))) {
            throw new Finding("%s has the key %s, but the instance has the key %s"
                    .formatted(input.getClass().getSimpleName(), decider.key(input), decider.key(start)));
        }
        var decision = decider.decide(world.state(), input, world.now());
        if (decision instanceof Decision.Contradiction<S, F> it && !mayBeRejected) {
            throw new Finding("It rejects an input, which would become a dead letter: " + it.reason());
        }
        if (!(decision instanceof Decision.Decided<S, F> decided)) {
            return world;
        }
        var next = world.withState(decided.state());
        for (PublishedEvent published : decided.published()) {
            next = broadcast(next, Kind.EVENT, published.event());
        }
        for (F effect : decided.effects()) {
            if (participants.stream().noneMatch(it -> it.receives(effect))) {
                throw new Finding("No participant performs the effect %s. Add one with participant(…)"
                        .formatted(effect.getClass().getName()));
            }
            next = broadcast(next, Kind.EFFECT, effect);
        }
        return next;
    }

    private DeciderWorld<S> broadcast(DeciderWorld<S> world, Kind kind, Object content) {
        var next = world;
        for (int index = 0; index < participants.size(); index++) {
            if (participants.get(index).receives(content)) {
                next = send(next, new Message(kind, index, content));
            }
        }
        return next;
    }

    @Override
    public void check(DeciderWorld<S> world) {
        S state = world.state();
        if (state != null) {
            var snapshot = new Snapshot<>(state, participants, world.participants());
            invariants.forEach(it -> Finding.unless(() -> it.getValue().test(snapshot), it.getKey()));
            if (hasEnded(world)) {
                endInvariants.forEach(it -> Finding.unless(() -> it.getValue().test(snapshot), it.getKey()));
            }
        }
    }

    @Override
    public boolean hasEnded(DeciderWorld<S> world) {
        S state = world.state();
        return state != null && hasEnded.test(state) && deadline.apply(state) == null && !world.hasMessagesToDeliver();
    }

    @Override
    public Decider<?, S, I, F> decider() {
        return decider;
    }

    @Override
    public Instant timeOf(DeciderWorld<S> world, Move<DeciderWorld<S>> move) {
        return move.actor().equals(TIMER) ? expiry(world) : world.now();
    }

    @Override
    public String storySubject(JavaSource source) {
        return decider instanceof Record ? source.of(decider) : "decider";
    }
}
