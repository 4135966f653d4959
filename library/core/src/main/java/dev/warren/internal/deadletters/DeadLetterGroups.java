package dev.warren.internal.deadletters;

import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.deadletters.Redrive;
import dev.warren.messaging.deadletters.RefusedException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Reads and acts on several parked dead letters. A group has one handler, event type and cause, and includes only the
 * rows that the console has indexed. Thread-safe; all methods block.
 */
public final class DeadLetterGroups {

    /** A forecast for a group tries this many. */
    public static final int MOST_COUNTED = 1_000;

    /** A change of its definition needs a new name, because an index that exists is not built again. */
    public static final String INDEX = "dead_letters_by_group";

    private static final String IS_GROUPED = "status = 'PARKED' and indexed_version = version";

    public static final String INDEX_DEFINITION = "on /*warren.*/dead_letters (cause, id) where " + IS_GROUPED;

    private static final String GROUPS = """
            select key, letters, newest.*
            from (select cause as key, count(*) as letters from /*warren.*/dead_letters where %1$s
                  group by cause order by letters desc, key) as groups,
                lateral (select handler, type, reason, last_failed_at from /*warren.*/dead_letters
                         where %1$s and cause = key order by id desc limit 1) as newest
            where %2$s true order by letters desc, key offset ? limit ?""".formatted(IS_GROUPED, DeadLetterRows.IS_OWN);

    /** Each takes an advisory lock for the ordered events behind it. */
    private static final int DISCARDED_AT_ONCE = 200;

    private static final String MEMBER =
            "select id, message_id, type, reason, handler, attempts, last_failed_at, status";
    private static final String OWN = " from /*warren.*/dead_letters where " + DeadLetterRows.IS_OWN;
    private static final String IN_GROUP = OWN + IS_GROUPED + " and cause = ? ";

    /** @param reason that of the newest dead letter */
    public record Group(
            long key, String handler, @Nullable String type, String reason, long count, Instant lastFailedAt) {}

    /** A dead letter in a list. */
    public record Member(
            UUID id,
            String messageId,
            @Nullable String type,
            String reason,
            String handler,
            long attempts,
            Instant lastFailedAt,
            DeadLetter.Status status) {

        public static Member of(DeadLetter it) {
            return new Member(
                    it.id(),
                    it.messageId(),
                    it.type(),
                    it.reason(),
                    it.handler(),
                    it.attempts(),
                    it.lastFailedAt(),
                    it.status());
        }
    }

    private final JdbcDeadLetters letters;
    private final DataSource database;

    public DeadLetterGroups(JdbcDeadLetters letters, DataSource database) {
        this.letters = letters;
        this.database = database;
    }

    /** Returns the groups from the largest to the smallest, and skips the first {@code from}. */
    public List<Group> list(long from, int limit) throws SQLException {
        return Sql.select(database, GROUPS, DeadLetterGroups::group, letters.participant.name(), from, limit);
    }

    /** Returns the dead letters of a group, newest first, starting below an id. */
    public List<Member> members(long key, @Nullable UUID below, int limit) throws SQLException {
        String select = MEMBER + IN_GROUP + "and id < ? order by id desc limit ?";
        return Sql.select(
                database,
                select,
                DeadLetterGroups::member,
                letters.participant.name(),
                key,
                below == null ? new UUID(-1, -1) : below,
                limit);
    }

    public long count(long key) throws SQLException {
        String select = "select count(*) as letters" + IN_GROUP;
        return Sql.select(database, select, row -> row.number("letters"), letters.participant.name(), key)
                .getFirst();
    }

    /** Returns these dead letters, the parked ones first. */
    public List<Member> find(List<UUID> ids) throws SQLException {
        String select = MEMBER + OWN + "id = any(?) order by status <> 'PARKED', id desc";
        return Sql.select(database, select, DeadLetterGroups::member, letters.participant.name(), Sql.ids(ids));
    }

    /** Returns the ids of the parked dead letters that match, oldest first. */
    public List<UUID> matching(Filter filter) throws SQLException {
        return letters.store.parkedIds(filter);
    }

    /** Returns the ids of a group's oldest dead letters. */
    public List<UUID> oldest(long key, int limit) throws SQLException {
        return Sql.select(
                database,
                "select id" + IN_GROUP + "order by id limit ?",
                row -> row.id("id"),
                letters.participant.name(),
                key,
                limit);
    }

    /** Like {@link DeadLetters#forecast(Filter, boolean)}, for these dead letters. */
    public Forecast forecast(List<UUID> ids, boolean force) throws SQLException, InterruptedException {
        return letters.forecast(ids, force);
    }

    /** Throws the {@link RefusedException} that a bulk redrive would get while another is running. */
    public void requireNoRedrive() throws SQLException {
        letters.redrives.requireNoneRunning();
    }

    /** Like {@link DeadLetters#redrive(Filter, boolean, String)}, for these dead letters. */
    public Redrive redrive(List<UUID> ids, boolean force, String actor) throws SQLException {
        return letters.redrives.start(ids, force, actor);
    }

    /** Discards those that are still parked, and returns their number. Commits in batches. */
    public int discard(List<UUID> ids, String reason, String actor) throws SQLException {
        int discarded = 0;
        for (int from = 0; from < ids.size(); from += DISCARDED_AT_ONCE) {
            discarded +=
                    letters.discard(ids.subList(from, Math.min(ids.size(), from + DISCARDED_AT_ONCE)), reason, actor);
        }
        return discarded;
    }

    private static Group group(Row row) throws SQLException {
        return new Group(
                row.number("key"),
                row.text("handler"),
                row.text("type"),
                row.text("reason"),
                row.number("letters"),
                row.time("last_failed_at"));
    }

    private static Member member(Row row) throws SQLException {
        return new Member(
                row.id("id"),
                row.text("message_id"),
                row.text("type"),
                row.text("reason"),
                row.text("handler"),
                row.number("attempts"),
                row.time("last_failed_at"),
                row.constant(DeadLetter.Status.class, "status"));
    }
}
