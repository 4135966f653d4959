package dev.warren.system.chaos.handlers;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Chooses each behavior from the seed alone, so the instances and the checker agree without sharing any state. */
record Script(long seed) {

    /** After this many failed attempts a message is a dead letter. */
    static final int ATTEMPTS = 3;

    private static final int ALWAYS_FAIL_PERCENT = 2;
    private static final int FIRST_ATTEMPT_SUCCEED_PERCENT = 75;
    private static final int RETRY_SUCCEED_PERCENT = 40;

    Behavior behavior(Job job, long attempt) {
        if (random(job, 0).nextInt(100) < ALWAYS_FAIL_PERCENT) {
            return Behavior.ALWAYS_FAIL;
        }
        var random = random(job, attempt);
        if (random.nextInt(100) < (attempt == 1 ? FIRST_ATTEMPT_SUCCEED_PERCENT : RETRY_SUCCEED_PERCENT)) {
            return Behavior.SUCCEED;
        }
        List<Behavior> choices = Stream.of(Behavior.values())
                .filter(it -> it != Behavior.SUCCEED && it != Behavior.ALWAYS_FAIL)
                .filter(it -> !it.needsTransaction || job.handler().isTransactional())
                .toList();
        return choices.get(random.nextInt(choices.size()));
    }

    private SplittableRandom random(Job job, long attempt) {
        long state = seed;
        for (long part : new long[] {job.message(), job.handler().ordinal(), attempt}) {
            state = new SplittableRandom(state).nextLong() + part;
        }
        return new SplittableRandom(state);
    }
}
