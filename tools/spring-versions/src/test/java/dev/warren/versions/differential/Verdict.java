package dev.warren.versions.differential;

import static java.time.ZoneOffset.UTC;

import dev.warren.versions.differential.Run.Result;
import dev.warren.versions.differential.Run.Row;
import java.util.List;
import java.util.regex.Pattern;

/** How the result of a scenario under Warren relates to that under Spring AMQP. */
enum Verdict {
    SAME,
    /** The converter cannot read the class, so neither listener is called. */
    BOTH_REJECT,
    /** The converter loses or changes a value, and the listener now gets it as it was sent. */
    AS_SENT,
    /** Warren cannot give the same result, or the converter loses a value, and a dead letter names the remedy. */
    REFUSED,
    /** A dead letter that is needless or names no remedy. */
    UNEXPLAINED,
    SILENT_DIFFERENCE;

    private static final Pattern EMPTY_VALUE = Pattern.compile("=(null|0|0\\.0|false);");

    boolean isRight() {
        return this != UNEXPLAINED && this != SILENT_DIFFERENCE;
    }

    static Verdict of(Scenario scenario, Result before, Result after) {
        if (before.rows().equals(after.rows())) {
            if (before.rows().isEmpty()) {
                return after.deadLetters().isEmpty() ? SILENT_DIFFERENCE : BOTH_REJECT;
            }
            return after.deadLetters().isEmpty() || scenario.rule() == Rule.REJECTS ? SAME : UNEXPLAINED;
        }
        boolean isOwnMessage = scenario.layout() == Scenario.Layout.MOVED_PUBLISHER;
        boolean losesValues = before.rows().stream().anyMatch(it -> EMPTY_VALUE.matcher(it.payload()).find());
        if (after.rows().isEmpty() && !after.deadLetters().isEmpty()) {
            boolean namesRemedy = after.deadLetters().stream()
                    .allMatch(it -> (isOwnMessage && scenario.rule().needsRemedy() && it.contains("transactional = false"))
                            || (losesValues && it.contains("@JsonAlias")));
            return namesRemedy ? REFUSED : UNEXPLAINED;
        }
        if (isOwnMessage && before.rows().isEmpty() && isAsSent(after)) {
            return AS_SENT;
        }
        if (steps(before).equals(steps(after))
                && (isOwnMessage ? isAsSent(after) : losesValues && hasNoNewValue(before, after))) {
            return AS_SENT;
        }
        return after.deadLetters().isEmpty() ? SILENT_DIFFERENCE : UNEXPLAINED;
    }

    private static List<String> steps(Result result) {
        return result.rows().stream().map(Row::step).toList();
    }

    private static boolean isAsSent(Result result) {
        return !result.rows().isEmpty() && result.rows().stream().allMatch(it -> it.payload().equals(result.sent()));
    }

    /** A publisher's converter that writes timestamps has dropped the offset before Warren sees the message. */
    private static boolean hasNoNewValue(Result before, Result after) {
        String inUtc = after.sent().replace(Payloads.TIME.toString(), Payloads.TIME.withOffsetSameInstant(UTC).toString());
        var known = List.of(String.join(";", after.sent(), inUtc, before.rows().getFirst().payload()).split(";"));
        return after.rows().stream().allMatch(it -> known.containsAll(List.of(it.payload().split(";"))));
    }
}
