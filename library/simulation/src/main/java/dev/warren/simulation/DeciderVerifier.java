package dev.warren.simulation;

import static dev.warren.simulation.Verification.requireAtLeast;

import dev.warren.messaging.Decider;
import dev.warren.simulation.DeciderWorld.Bound;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks one aggregate of a hand-written decider in every order of its messages, against {@linkplain FakeParticipant
 * participants} that you describe. It needs no broker or database.
 *
 * {@snippet :
 * DeciderVerifier.of(new TripSaga(timeout), new Book(id), trip -> trip.deadline() == null)
 *         .deadline(Trip::deadline, trip -> new TimedOut(trip.id()))
 *         .participant(hotel)
 *         .atEnd("only a booked trip has a room", it -> it.state().booked() == (it.stateOf(hotel) == Room.TAKEN))
 *         .verify();
 * }
 *
 * <p>It checks your invariants, that the decider can always end, that it neither throws nor rejects a reply, and that
 * it clears or moves each expired deadline. For a saga definition, use {@link SagaVerifier}. Not thread-safe.
 *
 * @since 0.1.0
 */
public final class DeciderVerifier<S, I, F> {

    private static final List<String> ASSUMPTIONS = List.of(
            "The participants react only as they are described.",
            "Every event and every reply is delivered in the end, in any order.");

    private final String name;
    private final DeciderSpace<S, I, F> space;
    private int maxStates = Budget.MOST_STATES;

    private DeciderVerifier(String name, DeciderSpace<S, I, F> space) {
        this.name = name;
        this.space = space;
    }

    /**
     * @param start the input that creates the aggregate
     * @param hasEnded whether the aggregate may stay in a state forever
     */
    public static <S, I, F> DeciderVerifier<S, I, F> of(
            Decider<?, S, I, F> decider, I start, Predicate<? super S> hasEnded) {
        return new DeciderVerifier<>(
                "Decider " + decider.getClass().getSimpleName(), new DeciderSpace<>(decider, start, hasEnded));
    }

    /** Adds a participant, which receives the events and effects that it has a reaction for. */
    public DeciderVerifier<S, I, F> participant(FakeParticipant<?> participant) {
        space.participants.add(participant);
        return this;
    }

    /**
     * Adds a command, such as a cancellation, that arrives once at any time or never. The decider may reject it. Add it
     * again to let it arrive twice.
     */
    public DeciderVerifier<S, I, F> mayReceive(I command) {
        space.commands.add(command);
        return this;
    }

    /**
     * Lets the deadline of a state expire at any point. Time advances only then.
     *
     * @param deadline returns null for a state without a deadline
     * @param input returns what the decider receives when the deadline expires
     */
    public DeciderVerifier<S, I, F> deadline(
            Function<? super S, @Nullable Instant> deadline, Function<? super S, ? extends I> input) {
        space.deadline = deadline;
        space.onDeadline = input;
        return this;
    }

    /** Adds a condition that must hold in every state in which the aggregate exists. */
    public DeciderVerifier<S, I, F> invariant(String description, Predicate<Snapshot<S>> holds) {
        space.invariants.add(Map.entry(description, holds));
        return this;
    }

    /** Adds a condition that must hold when the aggregate has ended, has no deadline and no message is in flight. */
    public DeciderVerifier<S, I, F> atEnd(String description, Predicate<Snapshot<S>> holds) {
        space.endInvariants.add(Map.entry(description, holds));
        return this;
    }

    /** Sets how often in a run the start or a reply arrives again. The default is 1. */
    public DeciderVerifier<S, I, F> duplicates(int most) {
        space.bounds.put(Bound.DUPLICATES, requireAtLeast(0, most, "duplicates"));
        return this;
    }

    /** Sets how many effects of a run are lost in a crash. The default is 1. */
    public DeciderVerifier<S, I, F> lostEffects(int most) {
        space.bounds.put(Bound.LOST_EFFECTS, requireAtLeast(0, most, "lostEffects"));
        return this;
    }

    /** Limits how many deadlines expire in a run, for a decider that retries forever. By default, there is no limit. */
    public DeciderVerifier<S, I, F> expiredDeadlines(int most) {
        space.bounds.put(Bound.DEADLINES, requireAtLeast(0, most, "expiredDeadlines"));
        return this;
    }

    /** Sets the number of states at which the verifier gives up and fails. The default is 1,000,000. */
    public DeciderVerifier<S, I, F> maxStates(int most) {
        maxStates = requireAtLeast(1, most, "maxStates");
        return this;
    }

    /**
     * Explores every state within the bounds, and prints the result to standard output. It blocks until it is done.
     *
     * @throws AssertionError for a fault, with the shortest sequence that shows it as a {@link Story}; or if the search
     *     reaches {@link #maxStates}
     */
    public Verification verify() {
        Integer deadlines = space.bounds.get(Bound.DEADLINES);
        var bounds = List.of(
                "One aggregate. Time advances only when a deadline expires.",
                "Duplicates: at most %s. Lost effects: at most %s. Expired deadlines: %s."
                        .formatted(
                                space.bounds.get(Bound.DUPLICATES),
                                space.bounds.get(Bound.LOST_EFFECTS),
                                deadlines == null ? "no limit" : "at most " + deadlines),
                "Commands that arrive once or never: %s."
                        .formatted(space.commands.stream()
                                .map(it -> it.getClass().getSimpleName())
                                .toList()));
        var explorer = new Explorer<>(name, space, bounds, ASSUMPTIONS);
        String described = Verification.describe(bounds, ASSUMPTIONS);
        Verification result;
        try {
            result = explorer.explore(Budget.ofStates(maxStates));
        } catch (Budget.ExceededException e) {
            throw new AssertionError(
                    "%s Raise maxStates(…), or set expiredDeadlines(…) if it retries forever. States must implement equals.%n%s"
                            .formatted(e.getMessage(), described),
                    e);
        }
        if (!explorer.hasSeenEnd()) {
            throw new AssertionError(
                    "%s is not verified: it never ends within the bounds.%n%s".formatted(name, described));
        }
        System.out.println(result);
        return result;
    }
}
