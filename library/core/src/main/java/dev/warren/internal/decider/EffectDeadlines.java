package dev.warren.internal.decider;

import dev.warren.messaging.States;
import java.util.stream.Stream;

/** Effects are not stored, so only a deadline can request one again after a crash or an exception. */
public final class EffectDeadlines {

    private EffectDeadlines() {}

    /** @throws IllegalArgumentException if the states have no deadlines */
    public static void require(States<?, ?, ?> states) {
        if (Stream.of(states.getClass().getMethods())
                .anyMatch(it -> it.getName().equals("due") && it.getDeclaringClass() == States.class)) {
            throw new IllegalArgumentException(
                    ("The decider has effects but no deadlines, so a crash or an exception would lose an effect."
                                    + " Implement due(…) in %s, and return an input that requests the effect again")
                            .formatted(states.getClass().getName()));
        }
    }
}
