package dev.warren.system.restore;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The library's tables in one service's database. They can be of any release, so every table may be missing. */
record ServiceDatabase(String service, Connection connection) {

    /** The library allows this for deliveries that were not acknowledged, and for clocks. */
    private static final Duration USUAL_BACKLOG = Duration.ofHours(1);

    /** The default of orders.credit-deadline, which leaves the other services time to start. */
    private static final Duration TIME_TO_ANSWER = Duration.ofMinutes(5);

    /** An inbox remembers at least eight days. */
    private static final Duration LONGEST_BACKLOG = Duration.ofDays(7);

    private static final String SESSION = "select set_config('application_name', 'warren after-restore', false)";

    /** An added service may keep the library's tables in a schema of their own. */
    private static final String SCHEMA = """
            select set_config('search_path', relnamespace::regnamespace::text, false) from pg_class
            where relname = 'warren_markers' and relkind = 'r' and to_regclass('inbox') is null limit 1""";

    /** A superuser's session is a backup, a monitor or the operator. */
    private static final String USERS = """
            select distinct rolname from pg_stat_activity join pg_roles on pg_roles.oid = usesysid
            where datname = current_database() and not rolsuper
              and application_name <> current_setting('application_name')""";

    void prepare() throws SQLException {
        Sql.select(connection, SESSION, row -> true);
        Sql.select(connection, SCHEMA, row -> true);
    }

    boolean has(String table) throws SQLException {
        return exists("select where to_regclass(?) is not null", table);
    }

    boolean exists(String select, Object... values) throws SQLException {
        return !Sql.select(connection, select, row -> true, values).isEmpty();
    }

    /** Returns the roles that are connected to the database. */
    List<String> users() throws SQLException {
        return Sql.select(connection, USERS, row -> row.text("rolname"));
    }

    /** Returns when the service last showed that it was running on this data. */
    Optional<Instant> lastActive() throws SQLException {
        return Stream.concat(
                        time("publishing", "max(last_at)").stream(), time("warren_markers", "max(checked_at)").stream())
                .max(Comparator.naturalOrder());
    }

    /** Returns the time from which events may still have been on their way to the service. */
    Instant backlogSince(Instant restoredTo) throws SQLException {
        // Events before ignored_until include the lost work of earlier restores.
        Instant since = time("warren_markers", "min(greatest(complete_until, ignored_until))")
                .orElse(restoredTo.minus(USUAL_BACKLOG));
        Instant earliest = restoredTo.minus(LONGEST_BACKLOG);
        return since.isBefore(earliest) ? earliest : since;
    }

    boolean hasHandled(UUID message) throws SQLException {
        return exists("select from inbox where message_id = ?", message);
    }

    /** Also covers the gap that the service would find at its start. Returns false if it has no marker yet. */
    boolean dismissGap() throws SQLException {
        return has("warren_markers") && Sql.update(connection, "update warren_markers set ignored_until = now()") > 0;
    }

    private Optional<Instant> time(String table, String aggregate) throws SQLException {
        if (!has(table)) {
            return Optional.empty();
        }
        String select =
                "select at from (select %s as at from %s) as it where at is not null".formatted(aggregate, table);
        return Sql.select(connection, select, row -> row.time("at")).stream().findFirst();
    }

    /** Returns the time of the restore if it is recorded, and the service has not run since. */
    Optional<Instant> recorded(Instant restoredTo) throws SQLException {
        if (!has("restores")) {
            return Optional.empty();
        }
        String select = "select restored_at from restores where restored_to = ? and restored_at > ?";
        Instant active = lastActive().orElse(Instant.EPOCH);
        return Sql.select(connection, select, row -> row.time("restored_at"), restoredTo, active).stream()
                .max(Comparator.naturalOrder());
    }

    Instant now() throws SQLException {
        return Sql.select(connection, "select now()", row -> row.time("now")).getFirst();
    }

    /** @param republishFrom only for order-service, and null if it need not publish its events again */
    void record(Instant restoredAt, Instant restoredTo, @Nullable Instant republishFrom) throws SQLException {
        beginAsOwner();
        Sql.update(
                connection,
                "create table if not exists restores (restored_at timestamptz primary key, restored_to timestamptz not null)");
        Sql.update(
                connection,
                "insert into restores (restored_at, restored_to) values (?, ?) on conflict do nothing",
                restoredAt,
                restoredTo);
        if (republishFrom != null) {
            Sql.update(connection, "alter table restores add column if not exists republish_from timestamptz");
            Sql.update(
                    connection,
                    "update restores set republish_from = least(republish_from, ?) where restored_at = ?",
                    republishFrom,
                    restoredAt);
        }
        commit();
    }

    /**
     * Only for order-service. At its start it extends the deadlines by the time since {@code last_at}, which alone
     * leaves each order just the time that it had left.
     */
    void allowTimeForAnswers() throws SQLException {
        Optional<Instant> earliest = time("publishing", "max(last_at)").map(it -> it.plus(TIME_TO_ANSWER));
        if (earliest.isPresent()) {
            Sql.update(connection, "update orders set deadline = ? where deadline < ?", earliest.get(), earliest.get());
        }
    }

    /** Only for notification-service. */
    void recordSentEmails(Set<UUID> notifications) throws SQLException {
        beginAsOwner();
        Sql.update(connection, "create table if not exists sent_before_restore (notification_id uuid primary key)");
        Sql.update(
                connection,
                "insert into sent_before_restore select unnest(?::uuid[]) on conflict do nothing",
                Sql.ids(notifications));
        commit();
    }

    /** The service's migration must be able to alter a new table, and its other role to read it. */
    private void beginAsOwner() throws SQLException {
        connection.setAutoCommit(false);
        exists(
                "select set_config('role', pg_get_userbyid(relowner), true) from pg_class where oid = 'inbox'::regclass");
    }

    private void commit() throws SQLException {
        connection.commit();
        connection.setAutoCommit(true);
    }
}
