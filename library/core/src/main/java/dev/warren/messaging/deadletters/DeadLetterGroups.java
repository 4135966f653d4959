package dev.warren.messaging.deadletters;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Groups the parked dead letters by handler, event type and cause. Reasons that differ only in ids and numbers are one
 * cause. With the {@link #INDEX}, the time to read a page does not depend on the number of dead letters. Thread-safe;
 * all methods block.
 */
@API(status = INTERNAL)
public final class DeadLetterGroups {

    /** Counting stops here, and so do the actions on a group that block their caller. */
    public static final int MOST_COUNTED = 1_000;

    /** A change of its definition needs a new name, because an index that exists is not built again. */
    public static final String INDEX = "dead_letters_by_cause";

    private static final String KEY = """
            hashtextextended(handler || ' ' || coalesce(type, '') || ' '
                || regexp_replace(left(reason, 1000), '[0-9A-Za-z_-]*[0-9][0-9A-Za-z_-]*', '#', 'g'), 0)""";

    public static final String INDEX_DEFINITION =
            "on /*warren.*/dead_letters (" + KEY + ", id) where status = 'PARKED'";

    /** Jumps from key to key in the index, because {@code group by} would read every row. */
    private static final String GROUPS = """
            with recursive keys (key, id) as (
                (select %1$s, id from /*warren.*/dead_letters where status = 'PARKED' and %1$s <= ? order by 1 desc, 2 desc limit 1)
                union all
                select next.* from keys, lateral (
                    select %1$s, id from /*warren.*/dead_letters
                    where status = 'PARKED' and %1$s < keys.key order by 1 desc, 2 desc limit 1) as next)
            select key, handler, type, reason, last_failed_at,
                   (select count(*) from (select from /*warren.*/dead_letters where status = 'PARKED' and %1$s = page.key
                                          order by id desc limit %2$s) as counted) as letters
            from (select * from keys limit ?) as page join /*warren.*/dead_letters using (id) order by key desc""".formatted(KEY, MOST_COUNTED);

    private static final String IN_GROUP = " from /*warren.*/dead_letters where status = 'PARKED' and " + KEY + " = ? ";

    /**
     * @param reason that of the newest dead letter
     * @param count up to {@link #MOST_COUNTED}
     */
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

    private final DeadLetters letters;
    private final DataSource database;

    public DeadLetterGroups(DeadLetters letters, DataSource database) {
        this.letters = letters;
        this.database = database;
    }

    /** Returns the groups in descending order of their keys, starting at {@code from}. */
    public List<Group> list(long from, int limit) throws SQLException {
        return Sql.select(database, GROUPS, DeadLetterGroups::group, from, limit);
    }

    /** Returns the dead letters of a group, newest first, starting below an id. */
    public List<Member> members(long key, @Nullable UUID below, int limit) throws SQLException {
        String select = "select id, message_id, type, reason, handler, attempts, last_failed_at" + IN_GROUP
                + "and id < ? order by id desc limit ?";
        return Sql.select(
                database, select, DeadLetterGroups::member, key, below == null ? new UUID(-1, -1) : below, limit);
    }

    /** Returns the ids of a group's oldest dead letters. */
    public List<UUID> oldest(long key, int limit) throws SQLException {
        return Sql.select(database, "select id" + IN_GROUP + "order by id limit ?", row -> row.id("id"), key, limit);
    }

    /** Like {@link DeadLetters#forecast(Filter, boolean)}, for these dead letters. */
    public Forecast forecast(List<UUID> ids, boolean force) throws SQLException, InterruptedException {
        return letters.forecast(ids, force);
    }

    /** Like {@link DeadLetters#redrive(Filter, boolean, String)}, for a whole group. */
    public Redrive redrive(long key, boolean force, String actor) throws SQLException {
        return letters.redrive(oldest(key, Integer.MAX_VALUE), force, actor);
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
                DeadLetter.Status.PARKED);
    }
}
