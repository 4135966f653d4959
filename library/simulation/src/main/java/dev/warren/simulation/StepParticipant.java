package dev.warren.simulation;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The other system of one step: what it has done, and what it has not yet answered. Immutable.
 *
 * <p>A message that is delayed forever is the same as one that is lost or never answered, so no move drops a message.
 * Where the saga cannot tell two orders apart, only the worse one is kept: a command takes effect as late as possible,
 * when it is answered, and a compensation as early as possible.
 *
 * @param open the unanswered attempts of a call; 1 for each unanswered event; {@link #UNASKED} for an early reply
 * @param undo the last compensation, if it is unanswered
 * @param earlierUndo the unanswered compensation before that
 */
record StepParticipant(
        int flags,
        List<Integer> open,
        @Nullable Undo undo,
        @Nullable Undo earlierUndo) {

    static final int UNASKED = 0;

    enum Flag {
        IN_EFFECT,
        COMPENSATION_SENT,
        SUCCEEDED,
        REFUSED,
        CONFIRMED,
        DUPLICATED,
        FAULTY;

        int bit() {
            return 1 << ordinal();
        }
    }

    /** @param isOvertaken whether a command took effect after this compensation, which therefore did not undo it */
    record Undo(int round, int attempt, boolean isOvertaken) {}

    static StepParticipant idle(boolean answersEarly) {
        return new StepParticipant(0, answersEarly ? List.of(UNASKED) : List.of(), null, null);
    }

    boolean is(Flag flag) {
        return (flags & flag.bit()) != 0;
    }

    StepParticipant with(Flag flag) {
        return is(flag) ? this : new StepParticipant(flags | flag.bit(), open, undo, earlierUndo);
    }

    StepParticipant asked(int attempt) {
        var more = new ArrayList<>(open);
        more.remove((Integer) UNASKED);
        more.add(attempt);
        return new StepParticipant(flags, List.copyOf(more), undo, earlierUndo);
    }

    StepParticipant answered(int attempt) {
        var rest = new ArrayList<>(open);
        rest.remove((Integer) attempt);
        return new StepParticipant(flags, List.copyOf(rest), undo, earlierUndo);
    }

    StepParticipant answeredAll() {
        return new StepParticipant(flags, List.of(), undo, earlierUndo);
    }

    StepParticipant tookEffect() {
        return new StepParticipant(flags, open, overtaken(undo), overtaken(earlierUndo)).with(Flag.IN_EFFECT);
    }

    private static @Nullable Undo overtaken(@Nullable Undo undo) {
        return undo == null ? null : new Undo(undo.round(), undo.attempt(), true);
    }

    StepParticipant askedToUndo(int round, int attempt) {
        var next = new Undo(round, attempt, false);
        var asked = new StepParticipant(flags, open, next, undo == null ? earlierUndo : undo);
        return (is(Flag.CONFIRMED) ? asked.withoutEffect() : asked).with(Flag.COMPENSATION_SENT);
    }

    StepParticipant undone() {
        return new StepParticipant(flags, open, null, null).withoutEffect().with(Flag.COMPENSATION_SENT);
    }

    StepParticipant succeeded(Undo done) {
        return done.isOvertaken() ? without(done) : undone();
    }

    /** An event does not name the compensation that it confirms, so the later ones are assumed to be carried out. */
    StepParticipant confirmed(Undo done) {
        var next = succeeded(done).with(Flag.CONFIRMED);
        return next.undo != null && !next.undo.isOvertaken() ? next.withoutEffect() : next;
    }

    StepParticipant withoutEarlierUndo() {
        return new StepParticipant(flags, open, undo, null);
    }

    StepParticipant without(Undo answered) {
        return answered.equals(earlierUndo)
                ? withoutEarlierUndo()
                : new StepParticipant(flags, open, null, earlierUndo);
    }

    private StepParticipant withoutEffect() {
        return new StepParticipant(flags & ~Flag.IN_EFFECT.bit(), open, undo, earlierUndo);
    }
}
