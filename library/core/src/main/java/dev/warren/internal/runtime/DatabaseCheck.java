package dev.warren.internal.runtime;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.jdbc.PoolSize;
import dev.warren.internal.jdbc.Pooler;
import dev.warren.internal.jdbc.Schema;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.List;

/** Checks the database server and the connection pool. */
record DatabaseCheck(Deployment deployment) {

    private static final String UNKNOWN_POOL = "the data source does not reveal how many connections it opens";

    /** One holds the lock and one migrates. */
    private static final int FOR_MIGRATIONS = 2;

    /** A superuser is exempt from the limits of roles and databases. */
    private static final String SETTINGS = """
            select current_setting('transaction_read_only') = 'on' as read_only,
                   current_setting('synchronous_commit') = 'off' as asynchronous,
                   current_setting('server_encoding') as encoding,
                   session_user as role, datname,
                   case when rolsuper then -1 else rolconnlimit end as role_limit,
                   case when rolsuper then -1 else datconnlimit end as database_limit,
                   current_setting('max_connections')::int as server_limit
            from pg_roles, pg_database where rolname = session_user and datname = current_database()""";

    void connection(Findings findings) {
        try (var borrowed = BorrowedConnection.forReading(deployment.database())) {
            String product = borrowed.connection().getMetaData().getDatabaseProductName();
            if (!"PostgreSQL".equals(product)) {
                findings.add(
                        "NOT_POSTGRESQL",
                        "the database must be PostgreSQL but was %s. Use a data source for PostgreSQL"
                                .formatted(product));
            }
        } catch (SQLException | RuntimeException e) {
            findings.add(
                    "DATABASE_UNAVAILABLE",
                    "cannot connect to the database (%s). Check the JDBC URL, the login and the connection limits"
                            .formatted(Findings.reason(e)));
        }
    }

    void settings(Findings findings) throws SQLException {
        boolean hasPooler = RolledBack.run(deployment.database(), transaction -> {
            boolean pooled = Pooler.mayServe(transaction);
            Sql.select(transaction, SETTINGS, row -> report(row, pooled, findings));
            return pooled;
        });
        if (hasPooler) {
            PoolerCheck.run(deployment.database(), findings);
        }
    }

    private Row report(Row row, boolean hasPooler, Findings findings) throws SQLException {
        if (row.flag("read_only")) {
            findings.add(
                    "DATABASE_READ_ONLY",
                    "the database connection is read-only. Connect to the primary, and turn off"
                            + " default_transaction_read_only and the pool's read-only mode");
        }
        if (row.flag("asynchronous")) {
            findings.add(
                    "ASYNCHRONOUS_COMMIT",
                    "synchronous_commit is off, so a crash of PostgreSQL can undo the handling of a message that is"
                            + " already acknowledged. Turn it on for role " + row.text("role"));
        }
        String encoding = row.text("encoding");
        if (!encoding.equals("UTF8")) {
            String consequence = encoding.equals("SQL_ASCII")
                    ? "PostgreSQL treats text as bytes, and ignores case only within ASCII"
                    : "a transaction fails if it stores a character that the encoding lacks, as in a saga's key or data";
            findings.add(
                    "DATABASE_ENCODING",
                    "database %s has the encoding %s, so %s. Dump it, and restore it into one with the encoding UTF8"
                            .formatted(row.text("datname"), encoding, consequence));
        }
        limit("role " + row.text("role"), row.number("role_limit"), hasPooler, findings);
        limit("database " + row.text("datname"), row.number("database_limit"), hasPooler, findings);
        limit("the server", row.number("server_limit"), hasPooler, findings);
        return row;
    }

    private void limit(String owner, long limit, boolean hasPooler, Findings findings) {
        var pool = PoolSize.of(Schema.unwrap(deployment.database()));
        if (limit < 0 || limit >= pool.connections() + FOR_MIGRATIONS) {
            return;
        }
        if (hasPooler || !pool.isKnown()) {
            findings.notChecked(
                    "the limit of %s connections of %s".formatted(limit, owner),
                    hasPooler ? "a pooler such as PgBouncer decides how many are opened" : UNKNOWN_POOL);
        } else {
            findings.add(
                    "CONNECTION_LIMIT",
                    ("%s allows %s connections, but each instance can open %s for its pool and %s for migrations."
                                    + " Raise the limit, or make the pool smaller")
                            .formatted(owner, limit, pool.connections(), FOR_MIGRATIONS));
        }
    }

    /** Compares the handlers with the share of the pool that they get. */
    void pool(Findings findings) {
        List<HandlerDefinition> handlers = deployment.handlers();
        var size = PoolSize.of(Schema.unwrap(deployment.database()));
        if (!size.isKnown()) {
            findings.notChecked("the size of the pool", UNKNOWN_POOL);
            return;
        }
        int pool = size.connections();
        int share = size.forHandlers(deployment.handlerSettings().connections());
        long groups = handlers.stream()
                .map(it -> it.execution().concurrency() > 0 ? it.name() : "")
                .distinct()
                .count();
        int widest = handlers.stream()
                .filter(it -> it.execution().transactional())
                .mapToInt(it -> it.execution().concurrency())
                .reduce(1, Math::max);
        long needed = groups - 1 + widest;
        if (needed > share) {
            findings.add(
                    "POOL_TOO_SMALL",
                    ("the handlers need %s connections for their concurrency, but may use %s of a pool of %s. Enlarge"
                                    + " the pool, set messaging.handlers.connections, or lower the concurrency")
                            .formatted(needed, share, pool));
        } else if (groups > 0 && Math.min(share, needed) >= pool) {
            findings.add(
                    "POOL_TOO_SMALL",
                    ("the handlers can hold the whole pool of %s, so the outbox and the application wait for them."
                                    + " Enlarge the pool, or lower messaging.handlers.connections")
                            .formatted(pool));
        }
    }
}
