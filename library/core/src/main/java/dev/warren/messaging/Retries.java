package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * How often a message that fails is tried again, and after what pauses, before it is a dead letter. Immutable.
 *
 * {@snippet :
 * Retries forAnHour = Retries.times(5, Rung.SECOND).then(60, Rung.MINUTE);
 * }
 */
@API(status = STABLE)
public final class Retries {

    /** The first failure makes a dead letter. */
    public static final Retries NONE = new Retries(List.of());

    public static final Retries USUAL =
            times(3, Rung.SECOND).then(3, Rung.TEN_SECONDS).then(3, Rung.MINUTE);

    /** A week of minutes: for so long every inbox remembers whether another copy was handled. */
    private static final int MOST = 10_000;

    private final List<Rung> pauses;

    private Retries(List<Rung> pauses) {
        this.pauses = pauses;
    }

    /** So many retries, each after that pause. */
    public static Retries times(int times, Rung pause) {
        return NONE.then(times, pause);
    }

    /**
     * These retries, and so many more.
     *
     * @throws IllegalArgumentException if that is none, or more than 10,000 in all
     */
    public Retries then(int times, Rung pause) {
        if (times < 1 || times > MOST - pauses.size()) {
            throw new IllegalArgumentException("times must be 1..%s but was %s".formatted(MOST - pauses.size(), times));
        }
        return new Retries(Stream.concat(pauses.stream(), Collections.nCopies(times, pause).stream())
                .toList());
    }

    /**
     * Where a message waits that has failed so often.
     *
     * @param attempts from 1
     * @return empty when it is a dead letter
     */
    public Optional<Rung> after(long attempts) {
        return attempts <= pauses.size() ? Optional.of(pauses.get((int) attempts - 1)) : Optional.empty();
    }
}
