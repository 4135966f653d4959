package dev.warren.system.replay;

import dev.warren.local.errors.LocalException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the reasons to refuse a replay. Pure. */
final class ReplayRefusals {

    /** The shortest retention of any service's inbox; see {@code messaging.retention.inbox}. */
    static final Duration INBOX_RETENTION = Duration.ofDays(8);

    /**
     * What is known before the first message is sent.
     *
     * @param completeSince the time since which the source is complete; empty if it has dropped nothing
     * @param consumers how many instances take messages from the queue
     */
    record Situation(
            Selection selection,
            Target target,
            Survey survey,
            Optional<Instant> completeSince,
            int consumers,
            Instant now) {}

    private ReplayRefusals() {}

    /** Returns the refusals that {@code --force} cannot override. */
    static List<LocalException> certain(Situation it, Set<String> personalTypes) {
        var refusals = new ArrayList<LocalException>();
        var queue = it.target().participant().queue();
        var unconsumed = new TreeSet<>(it.selection().types());
        unconsumed.removeAll(it.target().participant().consumes());
        if (!unconsumed.isEmpty()) {
            refusals.add(new LocalException(
                    "NOT_HEARD",
                    "%s does not consume %s, so these events would become dead letters. It consumes %s"
                            .formatted(
                                    queue,
                                    unconsumed,
                                    new TreeSet<>(it.target().participant().consumes()))));
        }
        var personal = new TreeSet<>(it.survey().consumed().keySet());
        personal.retainAll(personalTypes);
        if (!personal.isEmpty()) {
            refusals.add(new LocalException(
                    "PERSONAL_DATA",
                    ("events of the types %s contain names and email addresses that may have been"
                                    + " erased or changed since, so they cannot be replayed. user-service publishes"
                                    + " the current values when they change.")
                            .formatted(personal)));
        }
        return refusals;
    }

    /** Returns the refusals that {@code --force} overrides. */
    static List<LocalException> likely(Situation it) {
        var refusals = new ArrayList<LocalException>();
        var queue = it.target().participant().queue();
        if (it.consumers() == 0) {
            refusals.add(new LocalException(
                    "NOBODY_LISTENS",
                    ("%s has no consumer, so the events would stay in the queue until an instance"
                                    + " starts. Start %s first, or resume it if it is paused.")
                            .formatted(queue, it.target().participant().name())));
        }
        var forgotten = it.now().minus(INBOX_RETENTION);
        Instant oldest = it.survey().oldest();
        if (it.target().canChangeState() && oldest != null && oldest.isBefore(forgotten)) {
            refusals.add(new LocalException(
                    "OLDER_THAN_INBOX",
                    ("the oldest event was published at %s. Inbox entries from before %s may have"
                                    + " been deleted, so the event could be handled twice. Use --from %s, or add"
                                    + " --force if the older events were never handled.")
                            .formatted(oldest, forgotten, forgotten)));
        }
        it.completeSince()
                .filter(since -> since.isAfter(it.selection().from()))
                .ifPresent(since -> refusals.add(new LocalException(
                        "JOURNAL_BEGINS_LATER",
                        ("the journal no longer has events from before %s, so a replay from %s would"
                                        + " be incomplete. Use --from %s, or add --force to accept the gap.")
                                .formatted(since, it.selection().from(), since))));
        return refusals;
    }
}
