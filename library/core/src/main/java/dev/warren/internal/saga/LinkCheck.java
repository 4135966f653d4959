package dev.warren.internal.saga;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the changes under which an instance could be read, but would go wrong. Use each object for one check. */
final class LinkCheck {
    private final Map<String, List<StepLinks.Link>> former;
    private final Map<String, List<StepLinks.Link>> missing = new HashMap<>();

    /** @param former the links of the recorded definitions, by fingerprint */
    LinkCheck(Map<String, List<StepLinks.Link>> former) {
        this.former = former;
    }

    /** Completes the sentence "The instance …". What its own functions did to its data must not prevent a restart. */
    Optional<String> problem(StepsProgram<?> program, String key, InstanceStamp stamp, SagaState<?> state) {
        if (hasUnknownRule(program, stamp)) {
            return Optional.of("was stored by format 13 or earlier under another definition, so its way of matching"
                    + " replies is unknown. Add .matchReplies(ReplyMatching.BY_COMMAND) if its replies name their"
                    + " commands, or else .matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY)");
        }
        var lost = missing.computeIfAbsent(
                String.valueOf(stamp.definition()), it -> program.links.missing(former.getOrDefault(it, List.of())));
        return StepLinks.problemOfSteps(state, program.steps().isCommitted(state), lost)
                .or(() -> stamp.isDetached() ? Optional.empty() : program.links.problemOfData(key, state));
    }

    /**
     * Up to format 13, only the fingerprints of an unchanged saga show whether it called {@code matchReplies}. A release
     * that recorded no links had no such call.
     */
    private boolean hasUnknownRule(StepsProgram<?> program, InstanceStamp stamp) {
        return stamp.replyRule() == null
                && former.containsKey(stamp.definition())
                && !program.matchingByFingerprint.containsKey(stamp.definition())
                && !former.containsKey(program.fingerprintWithoutMatching)
                && Fingerprint.matchesByDefault(program.model());
    }

    /** Returns whether the definition of a checked instance had a link that this release lacks. */
    boolean lacksAny() {
        return missing.values().stream().anyMatch(it -> !it.isEmpty());
    }

    /** Reads the whole table, because no index has the instances that have not started. */
    static List<String> problemsBeforeStart(Connection transaction, Programs programs) throws SQLException {
        var counts = new HashMap<Map.Entry<String, String>, Long>();
        String select =
                "select saga, data, progress from /*warren.*/warren_sagas where status = 'NOT_STARTED' and saga = any(?)";
        Sql.selectBytes(
                transaction,
                select,
                16,
                row -> {
                    var program = programs.steps(row.text("saga"));
                    try {
                        if (program != null) {
                            JsonNode progress = DataFormat.parse(row.text("progress"));
                            var unused = program.read(row.text("data"), progress);
                            program.keptEvents.requireNoLoss(progress);
                        }
                    } catch (UnreadableStateException e) {
                        counts.merge(
                                Map.entry(row.text("saga"), "has not started and " + e.getMessage()), 1L, Long::sum);
                    }
                    return true;
                },
                new Sql.Values("text", programs.names().toArray()));
        return ReleaseCheck.describe(counts, "instance");
    }
}
