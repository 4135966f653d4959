package dev.warren;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.apiguardian.api.API;

/** Audits the actions that have no audit table of their own, and reads all audit tables. Blocks. Thread-safe. */
@API(status = INTERNAL)
public final class OperatorLog {

    private static final String INSERT =
            "insert into /*warren.*/warren_console_audit (at, id, action, target, actor) values (?, ?, ?, ?, ?)";

    private static final String LATEST = """
            (select at, action, target, actor from /*warren.*/warren_console_audit order by at desc limit ?)
            union all
            (select at, action, 'dead letter ' || dead_letter_id, by_whom from /*warren.*/dead_letter_audit order by at desc limit ?)
            union all
            (select at, action, 'saga ' || saga || ' ' || key, actor from /*warren.*/warren_saga_audit order by at desc limit ?)
            order by at desc limit ?""";

    public record Entry(Instant at, String action, String target, String actor) {}

    private final DataSource database;
    private final Clock clock;

    OperatorLog(DataSource database, Clock clock) {
        this.database = database;
        this.clock = clock;
    }

    /** Records an action that is not a database transaction. Call it first, so that no action lacks its entry. */
    public void record(String action, String target, String actor) throws SQLException {
        record(action, target, actor, transaction -> true);
    }

    /** Commits a change together with its entry. If the change returns false, nothing is recorded. */
    public boolean record(String action, String target, String actor, Sql.Work<Boolean> change) throws SQLException {
        Instant now = clock.instant();
        return Sql.transact(database, transaction -> {
            if (!change.in(transaction)) {
                return false;
            }
            Sql.update(transaction, INSERT, now, UUID.randomUUID(), action, target, actor);
            return true;
        });
    }

    /** Returns the latest actions on handlers, events, dead letters and sagas, newest first. */
    public List<Entry> latest(int limit) throws SQLException {
        return Sql.select(
                database,
                LATEST,
                row -> new Entry(row.time("at"), row.text("action"), row.text("target"), row.text("actor")),
                limit,
                limit,
                limit,
                limit);
    }
}
