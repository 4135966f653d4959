package dev.warren.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of a search that visited every state within its bounds and found no fault.
 *
 * @param name what was verified, such as {@code Saga trip}
 * @param states the number of distinct states of the saga and its participants
 * @param transitions the number of moves between them that were tried
 * @param statesAtBound in how many states a bound on faulty steps or deadlines excluded a move
 * @param bounds the limits of the search and its {@link #warnings}, as sentences
 * @param assumptions what the participants must guarantee for the result to hold
 * @since 0.1.0
 */
public record Verification(
        String name, int states, long transitions, int statesAtBound, List<String> bounds, List<String> assumptions) {

    static final String WARNING = "Warning: ";

    public Verification {
        bounds = List.copyOf(bounds);
        assumptions = List.copyOf(assumptions);
    }

    /**
     * Returns the probable mistakes that do not break the protocol:
     *
     * <ul>
     *   <li>A compensation equals its own request, or the compensation of another step or item.
     *   <li>A compensation's event has another subject than its request.
     *   <li>A step after the pivot has {@code failsOn} and no alternative, so a refusal parks the instance.
     * </ul>
     */
    public List<String> warnings() {
        return bounds.stream().filter(it -> it.startsWith(WARNING)).toList();
    }

    /** Returns the report that the verifier prints. */
    @Override
    public String toString() {
        String cut = statesAtBound == 0 ? "" : " In %s states, a bound excluded a move.".formatted(statesAtBound);
        var lines = new ArrayList<>(List.of(
                "This covers the protocol and your invariants, and not what a request or a compensation means."));
        lines.addAll(warnings());
        lines.add(describe(bounds.stream().filter(it -> !it.startsWith(WARNING)).toList(), assumptions));
        return "%s is verified: no fault in %s states and %s transitions.%s%n%s"
                .formatted(name, states, transitions, cut, String.join(System.lineSeparator(), lines));
    }

    static String describe(List<String> bounds, List<String> assumptions) {
        String item = System.lineSeparator() + "  - ";
        return "Bounds:%s%s%nAssumptions:%s%s"
                .formatted(item, String.join(item, bounds), item, String.join(item, assumptions));
    }

    static int requireAtLeast(int least, int value, String what) {
        if (value < least) {
            throw new IllegalArgumentException("%s must be at least %s but was %s".formatted(what, least, value));
        }
        return value;
    }
}
