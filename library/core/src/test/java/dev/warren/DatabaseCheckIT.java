package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Workshop.Job;
import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.system.Ports;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Checks a service whose database role may only read and write rows. */
@Tag("slow")
class DatabaseCheckIT {
    private static final TestVhost VHOST = TestBroker.freshVhost();

    private final TestDatabase database = TestDatabase.fresh();
    private final HikariDataSource pool = new HikariDataSource();
    private Connection owner;

    @BeforeEach
    void open() throws SQLException {
        owner = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
        pool.setJdbcUrl(database.jdbcUrl());
        pool.setUsername(database.user());
        pool.setPassword(database.password());
        pool.setMaximumPoolSize(5);
        pool.setMinimumIdle(0);
    }

    @AfterEach
    void close() throws SQLException {
        pool.close();
        owner.close();
    }

    @AfterAll
    static void deleteVhost() {
        VHOST.close();
    }

    private WarrenBuilder service() {
        return Warren.service("forge")
                .database(pool)
                .broker(VHOST.amqpUri().toString())
                .meterRegistry(new SimpleMeterRegistry())
                .set("messaging.management-uri", List.of(VHOST.admin().uri()))
                .set("messaging.topology.journal", false)
                .on(Job.class, (job, transaction) -> {});
    }

    private WarrenBuilder migratedByOwner() {
        return service()
                .set("messaging.migrations.username", database.owner())
                .set("messaging.migrations.password", database.password());
    }

    private void asOwner(String sql) throws SQLException {
        Sql.update(owner, sql.replace(":role", database.user()).replace(":database", database.name()));
    }

    private void createTables() throws Exception {
        Sql.update(owner, Tables.script("0"));
    }

    @Test
    void every_table_that_lacks_a_privilege_is_listed_with_a_statement_that_grants_it() throws Exception {
        createTables();
        asOwner("revoke update, delete on all tables in schema public from :role");

        var found = service().check();

        assertThat(found)
                .map(it -> it.replaceAll("DATABASE_PRIVILEGE: .* lacks UPDATE, DELETE on the table (\\w+)\\..*", "$1"))
                .containsExactlyInAnyOrderElementsOf(Sql.select(
                        owner,
                        "select tablename from pg_tables where schemaname = 'public' and tablename !~ 'history'",
                        row -> row.text("tablename")));
        for (String problem : found) {
            Sql.update(owner, problem.split("Run: ")[1]);
        }
        assertThat(service().check()).isEmpty();
    }

    @Test
    void the_sequences_need_no_privilege() throws Exception {
        createTables();
        asOwner("revoke all on all sequences in schema public from :role");

        assertThat(service().check()).isEmpty();
        String withoutIdentity = """
                select sequencename from pg_sequences where not exists (
                    select from pg_depend where objid = to_regclass(sequencename) and deptype = 'i')""";
        assertThat(Sql.select(owner, withoutIdentity, row -> row.text("sequencename")))
                .isEmpty();
        String audit = "insert into warren_saga_audit (saga, key, action, actor, at) values ('', '', '', '', now())";
        assertThat(Sql.<Integer>transact(pool, it -> Sql.update(it, audit))).isOne();
    }

    @Test
    void the_start_is_refused_without_the_privilege_to_insert_into_the_outbox() throws Exception {
        createTables();
        asOwner("revoke insert on outbox from :role");

        assertThatThrownBy(service().startupTimeout(Duration.ofSeconds(8))::start)
                .hasMessageContainingAll("TABLES_WITHHELD", "outbox", "grant");
    }

    @Test
    void a_schema_that_cannot_be_used_is_listed() throws Exception {
        asOwner("create schema warren");

        assertThat(service().set("messaging.schema", "warren").check())
                .anyMatch(it -> it.startsWith("DATABASE_PRIVILEGE") && it.contains("USAGE") && it.contains("warren"))
                .anyMatch(it -> it.startsWith("NOT_CHECKED: the tables"))
                .anyMatch(it -> it.startsWith("NOT_CHECKED: the dead letters"));
    }

    @Test
    void pending_migrations_need_the_owner_or_an_administrator() throws Exception {
        assertThat(service().check()).singleElement().asString().contains("PENDING_MIGRATIONS", "Tables 0");
        assertThat(migratedByOwner().check()).isEmpty();

        createTables();
        long newest = Sql.select(owner, "select version::int from messaging_schema_history", it -> it.number("version"))
                .getFirst();
        asOwner("update messaging_schema_history set version = version::int - 1");

        assertThat(service().check())
                .singleElement()
                .asString()
                .contains("version %s of %s".formatted(newest - 1, newest), "administrator");
        assertThat(migratedByOwner().check()).isEmpty();
    }

    @Test
    void tables_that_the_role_could_not_use_after_the_migration_are_listed() throws Exception {
        String problem =
                migratedByOwner().set("messaging.schema", "warren").check().getFirst();

        assertThat(problem).contains("DATABASE_PRIVILEGE", "alter default privileges");
    }

    @Test
    void a_wrong_password_for_migrations_is_listed() throws Exception {
        pool.setConnectionTimeout(2_000);

        assertThat(migratedByOwner()
                        .set("messaging.migrations.password", "wrong")
                        .check())
                .singleElement()
                .asString()
                .contains("PENDING_MIGRATIONS", "password authentication failed");
    }

    @Test
    void a_table_of_the_application_with_one_of_warrens_names_is_listed() throws Exception {
        asOwner("create table inbox (subject text)");

        assertThat(migratedByOwner().check()).singleElement().asString().contains("[inbox]", "messaging.schema");
    }

    @Test
    void a_dropped_table_and_row_level_security_are_listed() throws Exception {
        createTables();
        asOwner("drop table suspects; alter table outbox enable row level security");

        assertThat(service().check())
                .satisfiesExactly(
                        it -> assertThat(it).contains("row-level security", "outbox"),
                        it -> assertThat(it).contains("MISSING_TABLE", "suspects"));
    }

    @Test
    void harmful_settings_of_the_database_are_listed() throws Exception {
        createTables();
        asOwner("""
                alter database :database set default_transaction_read_only = on;
                alter database :database set synchronous_commit = off;
                alter database :database connection limit 6""");

        assertThat(service().check())
                .map(it -> it.split(":")[0])
                .containsExactly("DATABASE_READ_ONLY", "ASYNCHRONOUS_COMMIT", "CONNECTION_LIMIT");
    }

    @Test
    void a_pool_that_is_too_small_for_the_handlers_is_listed() throws Exception {
        createTables();
        var service =
                service().handler("wide", Job.class, it -> it.concurrency(4).transactional((job, tx) -> {}));

        assertThat(service.check()).singleElement().asString().contains("POOL_TOO_SMALL", "need 5", "may use 3");
        assertThat(service.set("messaging.handlers.connections", 5).check())
                .singleElement()
                .asString()
                .contains("POOL_TOO_SMALL", "whole pool");
        pool.setMaximumPoolSize(7);
        assertThat(service.check()).isEmpty();
    }

    @Test
    void a_pool_of_unknown_size_does_not_pass() throws Exception {
        createTables();
        var plain = new PGSimpleDataSource();
        plain.setUrl(database.jdbcUrl());
        plain.setUser(database.user());
        plain.setPassword(database.password());

        assertThat(service().database(plain).check())
                .singleElement()
                .asString()
                .startsWith("NOT_CHECKED: the size of the pool");
    }

    @Test
    void a_transaction_pooler_is_listed_only_with_named_statements() throws Exception {
        createTables();
        try (var pooler = LocalPgBouncer.inFrontOf(database);
                var named = new HikariDataSource()) {
            pool.setJdbcUrl(pooler.jdbcUrl(database.name()));
            pool.copyStateTo(named);
            named.setJdbcUrl(pool.getJdbcUrl().replace("?prepareThreshold=0", ""));

            assertThat(service().check()).isEmpty();
            assertThat(service().database(named).check())
                    .anyMatch(it -> it.startsWith("TRANSACTION_POOLER") && it.contains("prepareThreshold=0"));
        }
    }

    @Test
    void a_pooler_in_session_mode_needs_no_setting() throws Exception {
        createTables();
        try (var pooler = LocalPgBouncer.inFrontOf(database)) {
            pooler.switchToSessionMode(
                    URI.create(database.jdbcUrl().replace("jdbc:", "")).getPort());
            pool.setJdbcUrl(pooler.jdbcUrl(database.name()).replace("?prepareThreshold=0", ""));

            assertThat(service().check()).isEmpty();
        }
    }

    @Test
    void an_unavailable_database_leaves_its_contents_unchecked() throws Exception {
        pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + Ports.anyFree() + "/none");

        assertThat(service().check())
                .satisfiesExactly(
                        it -> assertThat(it).startsWith("DATABASE_UNAVAILABLE"),
                        it -> assertThat(it).startsWith("NOT_CHECKED: the database, its pool and the stored"));
    }

    @Test
    void a_locked_table_is_listed_as_not_checked() throws Exception {
        createTables();
        owner.setAutoCommit(false);
        asOwner("lock table held_events");

        assertThat(service().startupTimeout(Duration.ofSeconds(2)).check())
                .contains("NOT_CHECKED: the held events, because the check did not end within 2000 ms");
    }
}
