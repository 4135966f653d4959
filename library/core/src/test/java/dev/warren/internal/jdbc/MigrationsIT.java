package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("slow")
class MigrationsIT {

    private final TestDatabase fresh = TestDatabase.fresh();
    private final HikariDataSource applications = poolOf(fresh.user());
    private final HikariDataSource owners = poolOf(fresh.owner());

    @AfterEach
    void close() {
        applications.close();
        owners.close();
    }

    @Test
    void the_owner_makes_the_tables_and_the_application_works_with_them() throws SQLException {
        new Migrations(applications, byOwner()).run();

        assertThat(ownerOfInbox()).isEqualTo(fresh.owner());
        asApplication("insert into inbox values (gen_random_uuid(), now())");
    }

    @Test
    void a_service_whose_tables_are_up_to_date_needs_no_owner() throws SQLException {
        new Migrations(applications, byOwner()).run();
        asOwner("revoke insert, update, delete on messaging_schema_history from " + fresh.user());

        assertThatCode(() -> new Migrations(
                                applications, new MigrationsConfiguration(null, null, true, false, true, null))
                        .run())
                .doesNotThrowAnyException();
    }

    @Test
    void tables_that_nobody_can_make_say_who_could() {
        assertThatThrownBy(() -> new Migrations(applications, MigrationsConfiguration.BY_APPLICATION).run())
                .isInstanceOf(MigrationsRefused.class)
                .hasMessageStartingWith("NOT_THE_OWNER")
                .hasMessageContaining("permission denied for schema public")
                .hasMessageContaining("dev.warren.Tables VERSION")
                .hasMessageEndingWith("Set messaging.migrations.username and"
                        + " messaging.migrations.password to the credentials of the database"
                        + " owner");
    }

    @Test
    void one_role_for_everything_is_enough_until_only_the_owner_may() throws SQLException {
        new Migrations(owners, MigrationsConfiguration.BY_APPLICATION).run();

        assertThatThrownBy(() ->
                        new Migrations(owners, new MigrationsConfiguration(null, null, true, false, true, null)).run())
                .isInstanceOf(MigrationsRefused.class)
                .hasMessageStartingWith("MORE_THAN_DML")
                .hasMessageContaining("but role " + fresh.owner() + " can");
    }

    @Test
    void connections_that_are_not_from_our_pool_make_the_tables_too() throws SQLException {
        var others = new PGSimpleDataSource();
        others.setUrl(fresh.jdbcUrl());
        others.setUser(fresh.owner());
        others.setPassword(fresh.password());
        new Migrations(others, MigrationsConfiguration.BY_APPLICATION).run();

        assertThat(ownerOfInbox()).isEqualTo(fresh.owner());
    }

    @Test
    void a_table_that_the_application_may_not_use_is_named() throws SQLException {
        new Migrations(applications, byOwner()).run();
        asOwner("revoke delete on outbox from " + fresh.user());

        assertThatThrownBy(() -> new Migrations(applications, byOwner()).run())
                .isInstanceOf(MigrationsRefused.class)
                .hasMessageStartingWith("TABLES_WITHHELD: role " + fresh.user())
                .hasMessageContaining("lacks some on outbox; grant them");
    }

    @Test
    void a_history_that_was_found_complete_is_not_validated_again_until_it_changes() throws SQLException {
        var migrations = new Migrations(owners, new MigrationsConfiguration(null, null, false, false, false, null));
        migrations.run();
        migrations.run();

        var lock = MigrationLock.await(applications);
        try {
            assertTimeoutPreemptively(Await.LIMIT, migrations::run);
        } finally {
            lock.end();
        }

        asOwner("update messaging_schema_history set checksum = 0 where type = 'SQL'");
        assertThatThrownBy(migrations::run).hasMessageContaining("checksum mismatch");
    }

    private MigrationsConfiguration byOwner() {
        return new MigrationsConfiguration(fresh.owner(), fresh.password(), true, false, true, null);
    }

    private HikariDataSource poolOf(String role) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(fresh.jdbcUrl());
        pool.setUsername(role);
        pool.setPassword(fresh.password());
        pool.setMaximumPoolSize(2);
        pool.setInitializationFailTimeout(-1);
        return pool;
    }

    private String ownerOfInbox() throws SQLException {
        try (var connection = applications.getConnection();
                var statement = connection.createStatement();
                var row = statement.executeQuery("select tableowner from pg_tables where tablename = 'inbox'")) {
            row.next();
            return row.getString(1);
        }
    }

    private void asApplication(String sql) throws SQLException {
        try (var connection = applications.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void asOwner(String sql) throws SQLException {
        try (var connection = owners.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
