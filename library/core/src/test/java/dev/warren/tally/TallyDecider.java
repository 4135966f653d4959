package dev.warren.tally;

import static dev.warren.messaging.Decision.become;
import static dev.warren.messaging.Decision.ignore;
import static dev.warren.messaging.Decision.reject;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Retries;
import dev.warren.tally.TallyEvent.Asked;
import dev.warren.tally.TallyEvent.Counted;
import dev.warren.tally.TallyInput.Add;
import dev.warren.tally.TallyInput.AddLater;
import dev.warren.tally.TallyInput.AddUnknown;
import dev.warren.tally.TallyInput.NumberFound;
import dev.warren.tally.TallyInput.TimePassed;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Adds up. Zero is a contradiction and a negative amount an error, so that tests have both. */
final class TallyDecider implements Decider<UUID, Tally, TallyInput, TallyDecider.FindNumber> {

    /** An amount at which the process dies, if it was started with {@code -Dtally.mortal=true}. */
    static final int DEADLY = 666;

    /** An amount that cannot be added to a tally in bad times. */
    static final int UNLUCKY = 13;

    /** Tallies that have bad times now, in this process. */
    static final Set<UUID> IN_BAD_TIMES = ConcurrentHashMap.newKeySet();

    /** Tallies whose bad times last for as long as a condition holds. */
    static final Map<UUID, BooleanSupplier> IN_BAD_TIMES_WHILE = new ConcurrentHashMap<>();

    record FindNumber(UUID tally) {}

    @Override
    public TallyInput toInput(Object event, long sequence) {
        var asked = (Asked) event;
        return new Add(asked.tally(), asked.amount());
    }

    /** The default schedule with a hundredth of its delays. */
    @Override
    public Retries retries(TallyInput input) {
        return Retries.times(3, Duration.ofMillis(10))
                .then(3, Duration.ofMillis(100))
                .then(3, Duration.ofMillis(600));
    }

    @Override
    public UUID key(TallyInput input) {
        return input.tally();
    }

    @Override
    public Decision<Tally, FindNumber> decide(Tally state, TallyInput input, Instant now) {
        var tally = state == null ? new Tally(input.tally(), 0, 0, null) : state;
        return switch (input) {
            case Add add when add.amount() == 0 -> reject("nothing to add to tally " + add.tally());
            case Add add
            when add.amount() < 0 -> throw new IllegalStateException("a tally never shrinks: " + add.amount());
            case Add add
            when add.amount() == UNLUCKY && isInBadTimes(add.tally()) ->
                throw new IllegalStateException("not in these times");
            case Add add when add.amount() == DEADLY && Boolean.getBoolean("tally.mortal") -> throw die();
            case Add add -> count(tally, add.amount(), tally.deadline(), now);
            case AddLater later ->
                become(new Tally(tally.id(), tally.total(), tally.version(), now.plus(later.after())));
            case TimePassed passed
            when tally.deadline() == null || tally.deadline().isAfter(now) -> ignore();
            case TimePassed passed -> count(tally, 1, null, now);
            case AddUnknown unknown -> Decision.<Tally, FindNumber>become(tally).perform(new FindNumber(tally.id()));
            case NumberFound found -> count(tally, found.number(), tally.deadline(), now);
        };
    }

    private static boolean isInBadTimes(UUID tally) {
        return IN_BAD_TIMES.contains(tally)
                || IN_BAD_TIMES_WHILE.getOrDefault(tally, () -> false).getAsBoolean();
    }

    private static IllegalStateException die() {
        Runtime.getRuntime().halt(DEADLY % 256);
        return new IllegalStateException("nobody gets here");
    }

    private static Decision<Tally, FindNumber> count(Tally tally, int amount, Instant deadline, Instant now) {
        var next = new Tally(tally.id(), tally.total() + amount, tally.version() + 1, deadline);
        return Decision.<Tally, FindNumber>become(next)
                .publish(new Counted(next.id(), next.total()), next.version(), now);
    }
}
