package dev.warren.system.people;

import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The choices that people make at random. */
final class Dice {

    private Dice() {}

    static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static boolean oneIn(RandomGenerator random, int cases) {
        return random.nextInt(cases) == 0;
    }

    /** Returns the value of an optional field, which is omitted half of the time. */
    static <T> @Nullable T maybe(RandomGenerator random, T value) {
        return random.nextBoolean() ? value : null;
    }
}
