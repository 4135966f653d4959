package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.internal.publish.Publisher;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Transactions that are not on Warren's tables, and the two supported ways to separate tenants. */
class TenantsIT {
    @AutoClose
    private final Workshop north = Workshop.unmigrated();

    @AutoClose
    private final Workshop south = Workshop.unmigrated();

    TenantsIT() throws SQLException {}

    private static void assertEveryWriteIsRefused(Warren warren, DataSource database, String setUp, String... words) {
        List<Sql.Work<?>> writes = List.of(
                it -> publish(warren, it, new Job("a")),
                it -> publish(warren, it, new Step("chair", 1)),
                it -> {
                    try (var reported =
                            warren.unwrap(Publisher.class).reportCommit(it).orElseThrow()) {
                        return publish(warren, it, new Job("a"));
                    }
                },
                it -> warren.publishAt(Instant.now().plusSeconds(60), it, new Job("a")),
                it -> warren.cancel(it, UUID.randomUUID()));
        for (var write : writes) {
            assertThatThrownBy(() -> Sql.transact(database, it -> {
                        Sql.update(it, setUp);
                        return write.in(it);
                    }))
                    .hasMessageContainingAll(words);
        }
    }

    private static Object publish(Warren warren, Connection transaction, Object event) throws SQLException {
        warren.publish(transaction, event);
        return event;
    }

    @Test
    void a_transaction_on_another_database_is_refused_with_or_without_warrens_tables() throws Exception {
        Warren warren = north.start(north.service());
        String nothing = "set local lock_timeout = 0";

        assertEveryWriteIsRefused(warren, south.database, nothing, "another database", "routing DataSource");

        south.start(south.service()).close();
        // As in a database that was created from a template.
        south.execute("update warren_services set id = '%s'"
                .formatted(north.texts("select id from warren_services").getFirst()));
        assertEveryWriteIsRefused(warren, south.database, nothing, "another database", "routing DataSource");
    }

    @Test
    void a_copy_on_another_server_is_refused_until_the_services_own_data_source_leads_there() throws Exception {
        // A connection with this search path has the same tables, and the start time of another server.
        String otherServer = "public,other,pg_catalog";
        north.execute("""
                create schema other;
                create function other.pg_postmaster_start_time() returns timestamptz
                language sql stable as 'select to_timestamp(0)'""");
        var own = new PGSimpleDataSource();
        own.setUrl(north.database.getJdbcUrl());
        own.setUser(north.database.getUsername());
        own.setPassword(north.database.getPassword());
        Warren warren = north.start(north.service().database(own));
        String move = "set local search_path = " + otherServer;

        assertEveryWriteIsRefused(warren, north.database, move, "copy of the database on another server");

        own.setCurrentSchema(otherServer);
        UUID delayed = Sql.transact(north.database, it -> {
            Sql.update(it, move);
            warren.publish(it, new Job("after the move"));
            return warren.publishAt(Instant.now().plusSeconds(60), it, new Job("later"));
        });
        assertThat(north.texts("select id from outbox")).contains(delayed.toString());
        assertEveryWriteIsRefused(warren, north.database, "set local lock_timeout = 0", "another server");
    }

    @Test
    void a_transaction_that_sees_another_schemas_outbox_is_refused() throws Exception {
        north.start(Warren.service("other")
                        .database(north.database)
                        .broker(north.vhost.amqpUri().toString())
                        .set("messaging.schema", "tenant"))
                .close();
        Warren warren = north.start(north.service());

        assertEveryWriteIsRefused(warren, north.database, "set local search_path = tenant", "messaging.schema");
    }

    @Test
    void a_read_only_transaction_is_refused() throws Exception {
        Warren warren = north.start(north.service());

        assertEveryWriteIsRefused(warren, north.database, "set transaction read only", "transaction is read-only");
        try (var connection = north.database.getConnection()) {
            connection.setAutoCommit(false);
            connection.setReadOnly(true);
            assertThatThrownBy(() -> warren.publish(connection, new Job("a")))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("transaction is read-only");
        }
    }

    @Test
    void tenants_with_a_schema_each_share_one_instance() throws Exception {
        north.execute("""
                create schema north; create table north.done (like done including all);
                create schema south; create table south.done (like done including all)""");
        Warren warren =
                north.start(north.service().set("messaging.schema", "warren").on(Job.class, (job, transaction) -> {
                    transaction
                            .connection()
                            .setSchema(transaction.message().headers().get("tenant"));
                    Workshop.store(transaction, job.name());
                }));

        for (String tenant : List.of("north", "south")) {
            warren.transact(transaction -> {
                transaction.setSchema(tenant);
                warren.publish(transaction, new Job("for " + tenant), Map.of("tenant", tenant));
                return tenant;
            });
        }

        await().untilAsserted(() -> {
            assertThat(north.texts("select name from north.done")).containsExactly("for north");
            assertThat(north.texts("select name from south.done")).containsExactly("for south");
        });
    }

    @Test
    void the_manuals_interceptors_work_with_a_tenant_without_one_and_for_recurring_events() throws Exception {
        Warren warren = north.start(Tenant.intercepting(north.service())
                .recurring("tick", now -> now.plusSeconds(1), at -> new Job("tick " + at))
                .on(Job.class, (job, transaction) -> transaction.publish(new Note(job.name())))
                .on(Note.class, (note, it) -> Workshop.store(it, Tenant.current() + ": " + note.name())));

        try (var _ = Tenant.enter("north")) {
            north.publish(new Job("current"));
        }
        north.publish(new Job("none"));
        warren.transact(transaction -> {
            warren.publish(transaction, new Job("given"), Map.of("tenant", "south"));
            return true;
        });

        await().untilAsserted(() -> assertThat(north.done())
                .contains("north: current", "null: none", "south: given")
                .anyMatch(it -> it.startsWith("null: tick")));
    }

    @Test
    void tenants_with_a_database_each_have_an_instance_and_a_virtual_host_each() throws Exception {
        for (Workshop tenant : List.of(north, south)) {
            tenant.start(tenant.service().on(Job.class, (job, it) -> Workshop.store(it, job.name())));
        }

        north.publish(new Job("for north"));
        south.publish(new Job("for south"));

        await().untilAsserted(() -> {
            assertThat(north.done()).containsExactly("for north");
            assertThat(south.done()).containsExactly("for south");
        });
    }
}
