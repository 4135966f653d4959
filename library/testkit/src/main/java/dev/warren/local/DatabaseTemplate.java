package dev.warren.local;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * A database that is migrated once and then copied for each test. A copy has its own two roles, with the privileges
 * that they have in a {@linkplain TestDatabase#fresh fresh} database. Thread-safe.
 */
public final class DatabaseTemplate {

    /** Creates the tables in the schema {@code public} as the owner, and closes its connections. */
    public interface Migration {
        void apply(TestDatabase database) throws SQLException;
    }

    /** The owner keeps only the tables. If it kept the database, {@code reassign owned} in a copy would move that too. */
    private static final String REMOVE_PRIVILEGES = """
            alter database %1$s owner to current_user;
            revoke all on schema public from %2$s;
            drop owned by %3$s""";

    private final Migration migration;
    private final String afterCopy;

    /** By server, because a broken server is replaced. */
    private final Map<LocalPostgres, TestDatabase> templates = new HashMap<>();

    public DatabaseTemplate(Migration migration) {
        this(migration, "");
    }

    /** @param afterCopy SQL that renews, in each copy, the times and ids that the migration has stored */
    public DatabaseTemplate(Migration migration, String afterCopy) {
        this.migration = migration;
        this.afterCopy = afterCopy;
    }

    /**
     * Creates a copy. The first call runs the migration.
     *
     * @throws LocalException {@code DATABASE_NOT_CREATED}
     */
    public TestDatabase copy() {
        LocalPostgres server = TestDatabase.SERVER.get();
        TestDatabase copy = TestDatabase.named(server);
        try {
            TestDatabase template = templateOn(server);
            try (var connection = server.connectAsSuperuser("postgres")) {
                copy.owned().createFrom(template.name(), connection);
            }
            CreatedDatabases.add(server, copy.name());
            try (var connection = server.connectAsSuperuser(copy.name());
                    var sql = connection.createStatement()) {
                sql.execute("reassign owned by %s to %s".formatted(template.owner(), copy.owner()));
                copy.owned().grant(connection);
                copy.markDisposable(connection);
                sql.execute(afterCopy);
            }
            return copy;
        } catch (SQLException e) {
            throw new LocalException(
                    "DATABASE_NOT_CREATED",
                    "could not create database %s from a template: %s".formatted(copy.name(), e.getMessage()),
                    e);
        }
    }

    private synchronized TestDatabase templateOn(LocalPostgres server) throws SQLException {
        TestDatabase template = templates.get(server);
        if (template == null) {
            template = TestDatabase.named(server);
            OwnedDatabase owned = template.owned();
            server.createDatabase(owned.name(), owned.owner(), owned.application());
            migration.apply(template);
            try (var connection = server.connectAsSuperuser(template.name());
                    var sql = connection.createStatement()) {
                sql.execute(REMOVE_PRIVILEGES.formatted(template.name(), template.owner(), template.user()));
            }
            templates.put(server, template);
        }
        return template;
    }
}
