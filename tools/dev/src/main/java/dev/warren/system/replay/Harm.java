package dev.warren.system.replay;

import dev.warren.local.errors.LocalException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Why something had better not be told again. Pure. */
final class Harm {

    /** The least for which any service's inbox remembers what it has handled; see {@code messaging.retention.inbox}. */
    static final Duration INBOX_REMEMBERS = Duration.ofDays(8);

    /**
     * What is known before anything is told.
     *
     * @param completeSince from when on the source has everything; empty if always
     * @param consumers how many instances take messages from the queue
     */
    record Circumstances(
            Selection selection,
            Target target,
            Survey survey,
            Optional<Instant> completeSince,
            int consumers,
            Instant now) {}

    private Harm() {}

    /** What would do harm whatever anybody says. */
    static List<LocalException> certain(Circumstances it, Set<String> personalTypes) {
        var harm = new ArrayList<LocalException>();
        var queue = it.target().participant().queue();
        var unheard = new TreeSet<>(it.selection().types());
        unheard.removeAll(it.target().participant().consumes());
        if (!unheard.isEmpty()) {
            harm.add(new LocalException(
                    "NOT_HEARD",
                    "%s does not consume %s, so these events would become dead letters. It consumes %s"
                            .formatted(
                                    queue,
                                    unheard,
                                    new TreeSet<>(it.target().participant().consumes()))));
        }
        var personal = new TreeSet<>(it.survey().heard().keySet());
        personal.retainAll(personalTypes);
        if (!personal.isEmpty()) {
            harm.add(new LocalException(
                    "PERSONAL_DATA",
                    ("events of the types %s contain names and email addresses that may have been"
                                    + " erased or changed since, so they cannot be replayed. user-service publishes"
                                    + " the current values when they change.")
                            .formatted(personal)));
        }
        return harm;
    }

    /** What may do harm, unless somebody knows better. */
    static List<LocalException> likely(Circumstances it) {
        var harm = new ArrayList<LocalException>();
        var queue = it.target().participant().queue();
        if (it.consumers() == 0) {
            harm.add(new LocalException(
                    "NOBODY_LISTENS",
                    ("%s has no consumer, so the events would stay in the queue until an instance"
                                    + " starts. Start %s first, or resume it if it is paused.")
                            .formatted(queue, it.target().participant().name())));
        }
        var forgotten = it.now().minus(INBOX_REMEMBERS);
        Instant oldest = it.survey().oldest();
        if (it.target().canLearn() && oldest != null && oldest.isBefore(forgotten)) {
            harm.add(new LocalException(
                    "OLDER_THAN_INBOX",
                    ("the oldest event was published at %s. Inbox entries from before %s may have"
                                    + " been deleted, so the event could be handled twice. Use --from %s, or add"
                                    + " --force if the older events were never handled.")
                            .formatted(oldest, forgotten, forgotten)));
        }
        it.completeSince()
                .filter(since -> since.isAfter(it.selection().from()))
                .ifPresent(since -> harm.add(new LocalException(
                        "JOURNAL_BEGINS_LATER",
                        ("the journal no longer has events from before %s, so a replay from %s would"
                                        + " be incomplete. Use --from %s, or add --force to accept the gap.")
                                .formatted(since, it.selection().from(), since))));
        return harm;
    }
}
