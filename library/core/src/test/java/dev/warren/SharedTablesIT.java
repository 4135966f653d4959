package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Warren's tables beside those of another service and of the application. */
class SharedTablesIT {
    @AutoClose
    private final Workshop workshop = Workshop.unmigrated();

    private final AtomicBoolean isFailing = new AtomicBoolean();

    SharedTablesIT() throws SQLException {}

    private WarrenBuilder service(String name) {
        return Warren.service(name)
                .database(workshop.database)
                .broker(workshop.vhost.amqpUri().toString())
                .publishes(Job.class, Step.class)
                .retries(Step.class, Retries.NONE)
                .on(Job.class, (job, transaction) -> Workshop.store(transaction, name + " " + job.name()))
                .on(Step.class, (step, transaction) -> {
                    if (step.number() == 1 && isFailing.get()) {
                        throw new IllegalStateException("the first step fails");
                    }
                    Workshop.store(transaction, name + " step " + step.number());
                });
    }

    private void createTablesOfTheLatestRelease() {
        Flyway.configure()
                .dataSource(workshop.database)
                .locations("classpath:db/messaging")
                .table("messaging_schema_history")
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .target("9")
                .load()
                .migrate();
    }

    private static List<DeadLetter> parked(Warren warren) throws SQLException {
        return warren.deadLetters().list(Filter.PARKED, Optional.empty(), 10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_second_service_is_refused_until_it_has_its_own_schema(boolean byScript) throws Exception {
        if (byScript) {
            workshop.execute(Tables.script("0"));
        }
        workshop.start(service("billing"));

        assertThatThrownBy(() -> service("shipping").start())
                .hasMessageContainingAll("TABLES_OF_ANOTHER_SERVICE", "billing", "shipping", "messaging.schema");
        assertThat(service("shipping").check()).anyMatch(it -> it.startsWith("TABLES_OF_ANOTHER_SERVICE"));

        workshop.start(service("shipping").set("messaging.schema", "shipping"));
        workshop.start(service("billing"));
        workshop.publish(new Job("a"));
        await().untilAsserted(() -> assertThat(workshop.done()).containsOnly("billing a", "shipping a"));
    }

    private WarrenBuilder mailing(String name) {
        return service(name)
                .publishes(Note.class)
                .set("messaging.health.stall-threshold", Duration.ofSeconds(1))
                .handler(
                        "mail",
                        Note.class,
                        handler -> handler.retries(
                                        Retries.times(1, Duration.ofHours(1)).except(IllegalArgumentException.class))
                                .transactional((note, transaction) -> {
                                    if (isFailing.get()) {
                                        throw note.name().equals("parked")
                                                ? new IllegalArgumentException("no address")
                                                : new IllegalStateException("no mail server");
                                    }
                                    Workshop.store(transaction, name + " " + note.name());
                                }));
    }

    @Test
    void a_renamed_service_takes_over_its_retries_and_dead_letters_and_reports_its_old_queues() throws Exception {
        isFailing.set(true);
        Warren billing = workshop.start(mailing("billing"));
        workshop.publish(new Note("retried"), new Note("parked"));
        workshop.awaitDeadLetters(1);
        await().until(() -> !workshop.texts("select 1 from warren_queues").isEmpty()
                && workshop.texts("select routing_key from outbox").equals(List.of("billing.handler.mail.events")));
        String statement = "update warren_services set name = 'invoices'";
        assertThatThrownBy(() -> mailing("invoices").start()).hasMessageEndingWith(statement);

        workshop.execute(statement);
        assertThatThrownBy(() -> mailing("invoices").start()).hasMessageContaining("Stop all instances of billing");
        stop(billing);
        isFailing.set(false);
        Warren invoices = workshop.start(mailing("invoices"));

        workshop.execute("update outbox set said_at = now(), claimed_at = now() - interval '1 minute'");
        workshop.publish(new Job("new"));
        DeadLetter letter = parked(invoices).getFirst();
        assertThat(letter.handler()).isEqualTo("billing/mail");
        invoices.deadLetters().redrive(letter.id(), false, "test");

        await().untilAsserted(() -> {
            assertThat(workshop.done()).containsOnly("invoices retried", "invoices parked", "invoices new");
            assertThat(invoices.health().get("unconsumed")).asString().contains("billing.events has 1 messages");
        });
    }

    private void stop(Warren billing) throws InterruptedException {
        billing.close();
        await().until(() -> workshop.texts(
                        "select 1 from warren_instances where service = 'billing' and not is_stopped")
                .isEmpty());
    }

    private WarrenBuilder auditing(String name) {
        return Warren.service(name)
                .database(workshop.database)
                .broker(workshop.vhost.amqpUri().toString())
                .publishes(Step.class)
                .handler(
                        "audit",
                        Step.class,
                        handler -> handler.retries(Retries.NONE).transactional((step, transaction) -> {
                            if (step.number() == 2 && isFailing.get()) {
                                throw new IllegalStateException("the second step fails");
                            }
                            Workshop.store(transaction, name + " " + step.number());
                        }));
    }

    @Test
    void a_named_handler_knows_what_it_has_handled_after_a_rename_in_tables_that_admit_guests() throws Exception {
        createTablesOfTheLatestRelease();
        isFailing.set(true);
        Warren billing = workshop.start(auditing("billing"));
        workshop.publish(new Step("chair", 1), new Step("chair", 2), new Step("chair", 3));
        DeadLetter second = workshop.awaitDeadLetters(1).getFirst();
        await().until(() -> workshop.texts("select 1 from held_events").size() == 1
                && !workshop.texts("select 1 from warren_queues").isEmpty());
        stop(billing);
        isFailing.set(false);
        workshop.execute("insert into warren_pauses values ('billing', 'export', 'test', null, now())");

        workshop.execute("update warren_services set name = 'invoices' where name = 'billing'");
        Warren invoices = workshop.start(auditing("invoices"));
        invoices.deadLetters().redrive(second.id(), false, "test");

        await().untilAsserted(
                        () -> assertThat(workshop.done()).containsExactly("billing 1", "invoices 2", "invoices 3"));
        assertThat(workshop.texts("select service from warren_pauses")).containsExactly("invoices");
        assertThatThrownBy(() -> auditing("billing").start()).hasMessageContaining("TABLES_OF_ANOTHER_SERVICE");
    }

    @Test
    void services_that_share_released_tables_each_handle_every_event() throws Exception {
        createTablesOfTheLatestRelease();
        workshop.start(service("billing"));
        workshop.start(service("shipping"));

        workshop.publish(Workshop.jobs(20));

        await().untilAsserted(() -> assertThat(workshop.done()).hasSize(40));
    }

    @Test
    void services_that_share_released_tables_keep_their_dead_letters_and_held_events_apart() throws Exception {
        createTablesOfTheLatestRelease();
        Warren billing = workshop.start(service("billing"));
        Warren shipping = workshop.start(service("shipping"));
        isFailing.set(true);
        workshop.publish(new Step("chair", 1), new Step("chair", 2));
        await().until(() -> workshop.texts("select 1 from held_events").size() == 2
                && workshop.texts("select 1 from dead_letters").size() == 2);
        isFailing.set(false);
        // A start removes the ordered types that the service does not have, and releases their events.
        workshop.start(service("billing")).close();
        assertThat(workshop.texts("select type from ordered_types")).hasSize(2);
        assertThat(billing.heldEvents().awaited(10)).hasSize(1);
        DeadLetter ofShipping = parked(shipping).getFirst();
        assertThatThrownBy(() -> billing.deadLetters().redrive(ofShipping.id(), false, "test"))
                .hasMessageContaining(ofShipping.id().toString());

        billing.deadLetters().redrive(Filter.PARKED, false, "test");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("billing step 1", "billing step 2"));
        assertThat(parked(shipping)).hasSize(1);

        shipping.deadLetters().redrive(ofShipping.id(), false, "test");
        await().untilAsserted(() -> assertThat(workshop.done()).endsWith("shipping step 1", "shipping step 2"));
        await().until(() -> shipping.deadLetters().find(ofShipping.id()).status() == DeadLetter.Status.HANDLED);
    }

    @Test
    void a_table_of_the_application_with_one_of_warrens_names_is_refused_and_nothing_is_created() throws Exception {
        var tables = List.of("outbox", "inbox", "dead_letters");
        for (String table : tables) {
            workshop.execute("create table " + table + " (payload text)");

            assertThatThrownBy(() -> service("billing").start()).hasMessageContainingAll(table, "messaging.schema");
            assertThat(workshop.texts("select tablename from pg_tables where schemaname = 'public'"))
                    .containsOnly("done", table);
            workshop.execute("drop table " + table);
        }

        for (String table : tables) {
            workshop.execute("create table " + table + " (payload text)");
        }
        assertThat(workshop.start(service("billing").set("messaging.schema", "warren"))
                        .isReady())
                .isTrue();
    }

    @Test
    void a_name_that_only_a_new_migration_needs_is_refused_too() throws Exception {
        createTablesOfTheLatestRelease();
        workshop.execute("create table warren_services (payload text)");

        assertThatThrownBy(() -> service("billing").start())
                .hasMessageContainingAll("warren_services", "messaging.schema");
    }

    @Test
    void the_role_needs_no_privilege_on_the_applications_tables() throws Exception {
        var tables = TestDatabase.fresh();
        try (var owner = DriverManager.getConnection(tables.jdbcUrl(), tables.owner(), tables.password())) {
            Sql.update(owner, "create table audit_log (line text)");
            Sql.update(owner, "revoke update, delete on audit_log from " + tables.user());
        }
        var database = new PGSimpleDataSource();
        database.setUrl(tables.jdbcUrl());
        database.setUser(tables.user());
        database.setPassword(tables.password());
        var service = service("billing")
                .database(database)
                .set("messaging.migrations.username", tables.owner())
                .set("messaging.migrations.password", tables.password())
                .set("messaging.migrations.url", tables.jdbcUrl());

        assertThat(workshop.start(service).isReady()).isTrue();
        assertThat(service.check()).noneMatch(it -> it.contains("audit_log"));
    }
}
