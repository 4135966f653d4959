package dev.warren.system.backup;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The backups and the log of one shop, from its start or restore to its next restore; pgBackRest calls it a stanza. A
 * restored shop begins a new one, so it never writes to the backups that it came from, and no two servers share one.
 *
 * @param name sorts by the time at which the series began
 * @param systemId PostgreSQL's identifier of the cluster, which a restore keeps
 * @param archive the folder of the log at the destination
 * @param lastSegment the newest file of the log
 * @param backups newest first
 */
record Series(
        String name,
        String systemId,
        String archive,
        @Nullable String lastSegment,
        List<Backup> backups) {

    /**
     * @param firstSegment the first file of the log that a restore of it needs
     * @param bytes the size when it is restored
     * @param isDamaged whether it has copied a page with a wrong checksum; it is then never verified
     */
    record Backup(
            String label, Instant completed, String firstSegment, long bytes, boolean isVerified, boolean isDamaged) {}

    /** Returns the newest backup that has found damaged pages, unless a later one is verified. */
    Optional<Backup> damage() {
        return backups.stream()
                .takeWhile(it -> !it.isVerified())
                .filter(Backup::isDamaged)
                .findFirst();
    }

    /**
     * Returns the unverified backups that no restore needs. The newest is never among them, because after a gap in the
     * log it alone has the later orders.
     */
    List<Backup> superseded() {
        Optional<Backup> damage = damage();
        return backups.stream()
                .skip(1)
                .filter(it -> !it.isVerified() && !damage.equals(Optional.of(it)))
                .toList();
    }

    Optional<Backup> newestVerified() {
        return backups.stream().filter(Backup::isVerified).findFirst();
    }
}
