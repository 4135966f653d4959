package dev.warren.tally;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** Looks into the service's database, past the service. */
final class Ledger implements AutoCloseable {

    /** Tests poll, and each new connection would start a server process. */
    private final HikariDataSource database = new HikariDataSource();

    Ledger(Infrastructure surroundings) {
        database.setJdbcUrl(surroundings.jdbcUrl());
        database.setMaximumPoolSize(1);
    }

    long total(UUID tally) {
        return number("select total from tallies where id = ?", tally);
    }

    long version(UUID tally) {
        return number("select version from tallies where id = ?", tally);
    }

    Instant deadline(UUID tally) {
        return first("select deadline from tallies where id = ?", row -> row.time("deadline"), tally)
                .orElseThrow();
    }

    /** Up to when outages are counted. */
    Instant lastPublished() {
        return first("select last_at from publishing", row -> row.time("last_at"))
                .orElseThrow();
    }

    long outbox() {
        return number("select count(*) from outbox");
    }

    /** How many sessions the service has on the server. */
    long sessions() {
        return number("""
                select count(*) from pg_stat_activity
                where datname = current_database() and usename = current_user and pid <> pg_backend_pid()""");
    }

    /** How many messages were handled. */
    long handled() {
        return number("select count(*) from inbox");
    }

    boolean inboxHolds(UUID message) {
        return number("select count(*) from inbox where message_id = ?", message) == 1;
    }

    /** Writes a tally whose deadline has passed, behind the service's back. */
    void overdue(UUID tally, long total) {
        number("""
                insert into tallies (id, total, version, deadline) values (?, ?, 1, now() - interval '1 second')
                returning version""", tally, total);
    }

    /** Zero if there is none. */
    private long number(String sql, Object... values) {
        return first(sql, row -> row.columns().getLong(1), values).orElse(0L);
    }

    private <T> Optional<T> first(String sql, Sql.Reader<T> reader, Object... values) {
        try {
            return Sql.select(database, sql, reader, values).stream().findFirst();
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
