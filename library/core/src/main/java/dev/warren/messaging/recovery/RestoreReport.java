package dev.warren.messaging.recovery;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the recovery after a restore will do or has done, as sentences for an operator. They can contain the keys of
 * sagas and the bodies of their commands. Immutable.
 *
 * @param actions what Warren does, in that order
 * @param forOperator what Warren cannot prove or repair
 * @param closesGap false if the gap stays open, and keeps holding delayed events and deadlines, until an operator
 *     {@linkplain Recovery#dismiss dismisses} it. True if no gap was open
 * @see Recovery#recoverRestore
 * @since 0.1.0
 */
public record RestoreReport(List<String> actions, List<String> forOperator, boolean closesGap) {

    public RestoreReport {
        actions = List.copyOf(actions);
        forOperator = List.copyOf(forOperator);
    }

    /** Returns one line for each sentence, which begins with {@code WARREN} or {@code OPERATOR}. */
    @Override
    public String toString() {
        return Stream.concat(
                        actions.stream().map(it -> "WARREN    " + it),
                        forOperator.stream().map(it -> "OPERATOR  " + it))
                .collect(Collectors.joining("\n"));
    }
}
