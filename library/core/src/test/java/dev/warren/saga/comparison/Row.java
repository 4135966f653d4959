package dev.warren.saga.comparison;

import java.util.List;

/**
 * One input of a {@link Run}.
 *
 * @param facts about a delivered event
 * @param result the new state with the published events and the calls, or a dead letter
 * @param history the actions of the history entry, which are not compared
 */
record Row(String input, String facts, String result, String history) {

    static final String NO_EFFECT = "no effect";
    static final String DEAD_LETTER = "dead letter: ";
    static final String PUBLISHES = "; publishes ";
    static final String CALLS = "; calls ";

    static final String SENDER_GETS_IT = "the instance that sent its command gets it";
    static final String SENDER_IN_OTHER_SERVICE_AWAITS_IT = "another service's saga sent its command and awaits it";
    static final String FINAL_EVENT_FOR_SAME_KEY = "it is the final event for another saga with the same key";
    static final String NAMES_NO_OWN_COMMAND = "it names no command of this instance";

    static Row of(List<String> components) {
        return new Row(components.get(0), components.get(1), components.get(2), components.get(3));
    }

    boolean hasNoEffect() {
        return result.equals(NO_EFFECT);
    }

    boolean isDeadLetter() {
        return result.startsWith(DEAD_LETTER);
    }

    boolean isDeadLetterForOtherKey() {
        return isDeadLetter() && result.contains("another key");
    }
}
