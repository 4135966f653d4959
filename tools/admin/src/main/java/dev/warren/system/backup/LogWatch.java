package dev.warren.system.backup;

import dev.warren.system.backup.Series.Backup;
import java.time.Instant;
import java.util.Optional;

/**
 * Proves from the destination's own listing that the log since one backup is whole. PostgreSQL cannot tell, because
 * pgBackRest reports a file that it drops as archived. Thread-safe.
 */
final class LogWatch {

    /** The current file is read first, so that a file which is completed meanwhile is not taken for archived. */
    private static final String OLDEST_UNSENT = """
            with current as materialized (select pg_walfile_name(pg_current_wal_flush_lsn()) as name, now() as time)
            select name, floor(extract(epoch from time)) from (
                select name, time from current
                union all
                select left(name, 24), modification from pg_ls_archive_statusdir() where name ~ '^[0-9A-F]{24}\\.ready$'
            ) unsent order by name, time limit 1""";

    private final ArchiveCommand command;
    private final Series series;
    private final Backup backup;
    private Segment next;

    LogWatch(ArchiveCommand command, Series series, Backup backup) {
        this.command = command;
        this.series = series;
        this.backup = backup;
        this.next = Segment.named(backup.firstSegment());
    }

    boolean follows(ArchiveCommand otherCommand, Backup otherBackup) {
        return command.equals(otherCommand) && backup.equals(otherBackup);
    }

    /** Returns the time since which a file has waited for its upload, or else now. Empty if the log has a gap. */
    synchronized Optional<Instant> sentUntil(Cluster cluster) {
        String[] unsent = cluster.sql(OLDEST_UNSENT).split("\\|", -1);
        long end = Segment.named(unsent[0]).number();
        next = command.pgBackRest().firstMissing(series, next, end);
        return next.number() < end ? Optional.empty() : Optional.of(Instant.ofEpochSecond(Long.parseLong(unsent[1])));
    }
}
