package dev.warren.simulation.generated;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A generated step.
 *
 * @param replies selects the classes of its replies
 */
record Part(
        String name,
        int replies,
        Action action,
        Shape shape,
        Compensation compensation,
        boolean isConditional,
        boolean reminds,
        int retries) {

    enum Action {
        COMMAND,
        NOTIFICATION,
        CALL,
        WAIT,
        NO_TIMEOUT,
        SLEEP,
        SLEEP_UNTIL
    }

    enum Shape {
        PLAIN,
        LIST,
        LOOP,
        ALTERNATIVE,
        CONTINUES_ON_TIMEOUT,
        PIVOT
    }

    enum Compensation {
        EVENT,
        CONFIRMED_EVENT,
        CALL,
        NOT_NEEDED,
        /** The verifier must reject the saga. */
        FORGOTTEN
    }

    boolean isSleep() {
        return action == Action.SLEEP || action == Action.SLEEP_UNTIL;
    }

    boolean isAnswered() {
        return action == Action.COMMAND || action == Action.CALL;
    }

    boolean mayBeGivenUp() {
        return shape == Shape.ALTERNATIVE || shape == Shape.CONTINUES_ON_TIMEOUT;
    }

    boolean mayBeParallel() {
        return !isSleep() && (shape == Shape.PLAIN || shape == Shape.CONTINUES_ON_TIMEOUT);
    }

    Part withoutCompensation() {
        return new Part(name, replies, action, shape, Compensation.NOT_NEEDED, isConditional, reminds, retries);
    }

    /** Returns the names under which the participant knows its items, iterations or alternatives. */
    List<String> requests() {
        return switch (shape) {
            case LIST -> List.of(name + "[1]", name + "[2]", name + "[3]");
            case LOOP -> List.of(name + "[1]", name + "[2]");
            case ALTERNATIVE -> List.of(name, name + "-else");
            case PLAIN, CONTINUES_ON_TIMEOUT, PIVOT -> List.of(name);
        };
    }

    Set<Feature> features() {
        var features = EnumSet.of(Feature.valueOf(action.name()));
        if (shape != Shape.PLAIN) {
            features.add(Feature.valueOf(shape.name()));
        }
        if (compensation == Compensation.CONFIRMED_EVENT) {
            features.add(Feature.CONFIRMED_COMPENSATION);
        }
        if (compensation == Compensation.CALL) {
            features.add(Feature.COMPENSATING_CALL);
        }
        if (isConditional) {
            features.add(Feature.CONDITION);
        }
        if (reminds) {
            features.add(Feature.REMINDER);
        }
        if (retries > 0) {
            features.add(Feature.RETRIES);
        }
        return features;
    }
}
