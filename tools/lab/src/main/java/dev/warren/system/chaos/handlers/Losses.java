package dev.warren.system.chaos.handlers;

import dev.warren.local.Await;
import dev.warren.system.rig.ServiceProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Causes the faults that lose data or an instance, waits for the recovery, and judges the alarms. */
final class Losses {

    /** An instance notices a gap, and its end, some time after another one. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private static final int UNDONE_EFFECTS = 30;
    private static final Duration SEEN_FROZEN_WITHIN = Duration.ofSeconds(3);

    /**
     * A running handler is never idle for this long. A session that is frozen while it sends a statement is not idle, so
     * no lease can end it; the manual states that limit.
     */
    private static final String FROZEN_HANDLERS = """
            select from pg_stat_activity where state = 'idle in transaction' and application_name like '% / %'
                and state_change < now() - interval '2 seconds'
                and not exists (select from pg_stat_activity where backend_type = 'client backend' and state = 'active'
                    and wait_event = 'ClientRead' and state_change < now() - interval '1 second')""";

    /** Other transactions of the frozen instance, such as those that have only read, may stay. */
    private static final String OLD_TRANSACTIONS = """
            select concat_ws(', ', application_name, state, wait_event, left(query, 100)) as session
            from pg_stat_activity where xact_start < ? and (application_name like '% / %'
                or pid in (select unnest(pg_blocking_pids(pid)) from pg_stat_activity))""";

    /** The ordered handler may have to wait for the messages that the frozen instance has received. */
    private static final String CONTINUED = """
            select from effects where at > ? and handler <> 'ORDERED' having count(distinct handler) = 3""";

    private static final String IS_DELIVERED = "gap_id is not null and gap_approved_by is null and gap_offset >= 0";

    private static final String WITHOUT_NOTE =
            "select number from messages where number % " + JobPublisher.BURST + " = 0 except table notes";

    private static final String WRONG_RECEIPTS = """
            select name || ' ' || number as job, count(message) from messages
            cross join (values ('worker-0'), ('worker-1')) as workers (name)
            left join receipts on worker = name and message = number
            group by 1 having count(message) <> 1""";

    /** The notes that were missing when a gap was dismissed. */
    private final Set<Long> dismissedNotes = new HashSet<>();

    private final Databases databases;
    private final Vhost vhost;
    private final Alarms alarms;
    private final Path pause;
    private final boolean isBrief;
    private final List<Violation> violations = new ArrayList<>();
    private int judgedAlarms;

    /** Makes the database or the broker lose data. */
    interface Loss {
        void cause() throws IOException, SQLException;
    }

    /** @param isBrief whether nothing is published during a recovery, which saves CPU time */
    Losses(Databases databases, Vhost vhost, Path folder, boolean isBrief) {
        this.databases = databases;
        this.vhost = vhost;
        this.isBrief = isBrief;
        alarms = Alarms.in(folder);
        pause = folder.resolve(JobPublisher.STOP_FILE);
    }

    void restoreConsumer(HandlerFault fault) throws IOException, SQLException {
        databases.backUp();
        awaitEffectsToUndo();
        recoverFrom(fault, databases::restore);
    }

    void promoteLaggingStandby(HandlerFault fault) throws IOException, SQLException {
        databases.stopReplication();
        awaitEffectsToUndo();
        recoverFrom(fault, databases::failOverWithLoss);
    }

    /** A restore on the same server shows only in the markers, so the lost period includes their exchange. */
    private void awaitEffectsToUndo() {
        long effects = databases.count("effects");
        List<String> marker = confirmedMarker();
        Waits.until(() -> databases.count("effects") >= effects + UNDONE_EFFECTS
                && !confirmedMarker().equals(marker));
    }

    private List<String> confirmedMarker() {
        return databases.select("select written[2]::text as id from warren_markers", row -> "" + row.text("id"));
    }

    /** Returns when the gap was reported and delivered, and is dismissed. */
    void recoverFrom(HandlerFault fault, Loss loss) throws IOException, SQLException {
        judgeAlarms("before " + fault);
        loss.cause();
        if (!Waits.until(() -> alarms.raised().size() > judgedAlarms)) {
            violations.add(new Violation(Violation.Kind.LOSS_NOT_REPORTED, fault.toString()));
        }
        if (isBrief) {
            Files.createFile(pause);
        }
        var dismissals = new AtomicInteger();
        var lastOpen = new Instant[] {Instant.now()};
        boolean hasClosed = Waits.until(() -> {
            if (databases.exists("select from warren_markers where " + IS_DELIVERED)) {
                dismissedNotes.addAll(databases.select(WITHOUT_NOTE, row -> row.number("number")));
                dismissals.addAndGet(databases
                        .select(
                                "update warren_markers set gap_id = null where %s returning 1".formatted(IS_DELIVERED),
                                row -> true)
                        .size());
            }
            if (alarms.isAnyOn() || databases.count("warren_markers where gap_id is not null") > 0) {
                lastOpen[0] = Instant.now();
            }
            return Instant.now().isAfter(lastOpen[0].plus(QUIET));
        });
        Files.deleteIfExists(pause);
        if (!hasClosed) {
            violations.add(new Violation(Violation.Kind.GAP_LEFT_OPEN, fault.toString()));
        } else if (dismissals.get() == 0) {
            violations.add(new Violation(Violation.Kind.GAP_CLOSED_WITHOUT_PROOF, fault.toString()));
        }
        judgedAlarms = alarms.raised().size();
    }

    /** Freezes the instance in a handler's transaction until the other one works again. The caller resumes it. */
    void freeze(ServiceProcess instance, Runnable awaitNextCall) throws IOException {
        Waits.require("a freeze inside a transaction", () -> {
            awaitNextCall.run();
            instance.pause();
            boolean isCaught = Await.until(SEEN_FROZEN_WITHIN, Waits.POLL, () -> databases.exists(FROZEN_HANDLERS));
            if (!isCaught) {
                instance.resume();
            }
            return isCaught;
        });
        Instant frozen = Instant.now();
        // These make the other instance wait for the inbox rows before the broker would redeliver their messages.
        vhost.publishDuplicates();
        if (isBrief) {
            Files.createFile(pause);
        }
        boolean hasEnded = Waits.until(() -> !databases.exists(OLD_TRANSACTIONS, frozen));
        Files.deleteIfExists(pause);
        Instant ended = Instant.now();
        if (!hasEnded || !Waits.until(() -> databases.exists(CONTINUED, ended))) {
            var sessions = databases.select(OLD_TRANSACTIONS, row -> row.text("session"), frozen);
            violations.add(new Violation(
                    Violation.Kind.NOT_RESUMED,
                    "a frozen instance has stopped the other one; its open transactions: " + sessions));
        }
    }

    private void judgeAlarms(String when) {
        List<String> raised = alarms.raised();
        // After a fail-over, the deliveries that a frozen instance holds look missing. That is reported as a suspicion.
        raised.subList(judgedAlarms, raised.size()).stream()
                .filter(it -> !it.contains(" DATABASE_RESTARTED: "))
                .forEach(it -> violations.add(new Violation(Violation.Kind.FALSE_ALARM, when + ", process " + it)));
        judgedAlarms = raised.size();
    }

    /** To be called at the end of the run. */
    List<Violation> violations() {
        judgeAlarms("after the last loss");
        databases.select(WITHOUT_NOTE, row -> row.number("number")).stream()
                .filter(it -> !dismissedNotes.contains(it))
                .forEach(it -> violations.add(new Violation(Violation.Kind.EFFECT_LOST, "note " + it)));
        violations.addAll(databases.select(
                "select message from notes group by 1 having count(*) > 1",
                row -> new Violation(Violation.Kind.EFFECT_REPEATED, "note " + row.number("message"))));
        violations.addAll(databases.select(
                WRONG_RECEIPTS,
                row -> new Violation(
                        row.number("count") == 0 ? Violation.Kind.EFFECT_LOST : Violation.Kind.EFFECT_REPEATED,
                        row.text("job"))));
        return List.copyOf(violations);
    }
}
