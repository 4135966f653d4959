package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DatabaseTemplateIT {
    private static final String PRIVILEGES = """
            select string_agg(line, e'\\n' order by line) from (
                select concat_ws(' ', relname, relowner::regrole, relacl) from pg_class
                    where relnamespace = 'public'::regnamespace
                union all select concat_ws(' ', nspowner::regrole, nspacl) from pg_namespace where nspname = 'public'
                union all select concat_ws(' ', defaclrole::regrole, defaclacl) from pg_default_acl
                union all select concat_ws(' ', datdba::regrole, datacl) from pg_database
                    where datname = current_database()
                union all select current_setting('warren.disposable')) as lines (line)""";

    @Test
    void a_copy_has_the_owners_and_privileges_of_a_database_that_was_migrated_itself() throws SQLException {
        var migrated = TestDatabase.fresh();
        migrate(migrated);

        var copy = new DatabaseTemplate(DatabaseTemplateIT::migrate).copy();

        assertThat(select(copy, PRIVILEGES))
                .isEqualTo(select(migrated, PRIVILEGES).replace(migrated.name(), copy.name()));
    }

    @Test
    void concurrent_copies_share_one_migration_and_no_rows() throws SQLException {
        var migrations = new AtomicInteger();
        var template = new DatabaseTemplate(
                database -> {
                    migrations.incrementAndGet();
                    migrate(database);
                },
                "insert into notes (text) values (current_database())");

        for (TestDatabase copy : Together.ask(4, number -> template.copy())) {
            assertThat(select(copy, "select string_agg(text, ' ' order by id) from notes"))
                    .isEqualTo("migrated " + copy.name());
        }
        assertThat(migrations).hasValue(1);
    }

    private static void migrate(TestDatabase database) throws SQLException {
        try (var owner = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
                var sql = owner.createStatement()) {
            sql.execute("create table notes (id serial primary key, text text)");
            sql.execute("insert into notes (text) values ('migrated')");
        }
    }

    private static String select(TestDatabase database, String query) throws SQLException {
        try (var user = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var sql = user.createStatement();
                var rows = sql.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }
}
