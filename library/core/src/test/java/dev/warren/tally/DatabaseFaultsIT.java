package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.publish.Outbox;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.database.Sql;
import dev.warren.tally.TallyService.Setup;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An error that sounds like an outage is one only if the database is really unavailable. */
@Tag("slow")
class DatabaseFaultsIT {

    private static final String RETRIED = "warren.messages.retried";
    private static final String KILL = "perform pg_terminate_backend(pg_backend_pid()); perform pg_sleep(600)";

    private static TallyWorld world;
    private static TallyService service;

    private final UUID faulty = TallyWorld.aTally();
    private final UUID healthy = TallyWorld.aTally();

    @BeforeAll
    static void start() {
        world = new TallyWorld();
        String url = world.surroundings.jdbcUrl() + "&options=-c%20statement_timeout=700ms";
        service = new TallyService(world.surroundings.with(url), Setup.usual())
                .start()
                .awaitWorking();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        service.close();
        world.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"perform pg_sleep(600)", "raise object_not_in_prerequisite_state", KILL})
    void an_input_that_always_fails_is_retried_and_does_not_block_the_others(String fault) throws SQLException {
        double retried = service.metered(RETRIED);
        whenStoringTheFaultyTally(fault);

        world.ask(faulty, 1);
        world.ask(healthy, 2);

        await().until(() -> world.books.total(healthy) == 2 && service.metered(RETRIED) > retried);
        assertThat(service.path.databaseProblem()).isNull();
        whenStoringTheFaultyTally("null");
        world.awaitAccountsInOrder();
    }

    @Test
    void an_input_that_fails_without_an_sqlstate_is_retried_and_does_not_block_the_others() {
        double retried = service.metered(RETRIED);
        Tallies.UNREADABLE.add(faulty);
        try {
            world.ask(faulty, 1);
            world.ask(healthy, 2);

            await().until(() -> world.books.total(healthy) == 2 && service.metered(RETRIED) > retried);
            assertThat(service.path.databaseProblem()).isNull();
        } finally {
            Tallies.UNREADABLE.remove(faulty);
        }
        world.awaitAccountsInOrder();
    }

    @Test
    void a_connection_that_is_killed_once_costs_no_attempt() throws SQLException {
        double retried = service.metered(RETRIED);
        execute("create sequence kills");
        whenStoringTheFaultyTally("if nextval('kills') = 1 then %s; end if".formatted(KILL));

        world.ask(faulty, 1);

        world.awaitAccountsInOrder();
        assertThat(service.metered(RETRIED)).isEqualTo(retried);
    }

    @Test
    void a_command_whose_connection_is_killed_is_refused_and_not_run_again() throws SQLException {
        execute("create sequence commands");
        whenStoringTheFaultyTally("if nextval('commands') = 1 then %s; end if".formatted(KILL));

        assertThatThrownBy(() -> service.command(new TallyInput.Add(faulty, 1)))
                .hasCauseInstanceOf(UnavailableException.class);
        assertThat(world.books.total(faulty)).isZero();
    }

    @Test
    void a_missing_table_is_an_outage_that_health_names_and_callers_do_not_see() throws SQLException {
        double retried = service.metered(RETRIED);
        execute("alter table tallies rename to elsewhere");
        try {
            world.ask(healthy, 1);

            await().untilAsserted(() -> assertThat(service.path.databaseProblem())
                    .startsWith("a table or schema is missing: relation \"tallies\" does not exist"));
            assertThatThrownBy(() -> service.command(new TallyInput.Add(faulty, 1)))
                    .cause()
                    .hasMessage("the database is unavailable");
        } finally {
            execute("alter table elsewhere rename to tallies");
        }
        world.awaitAccountsInOrder();
        assertThat(service.metered(RETRIED)).isEqualTo(retried);
    }

    @Test
    void a_sweep_that_times_out_continues_with_fewer_rows() throws SQLException {
        execute("""
                create function slow_claim() returns trigger language plpgsql as $$ begin
                    if (select count(*) from claimed) > 250 then perform pg_sleep(600); end if;
                    return null;
                end $$;
                create trigger slow_claim after update on outbox referencing new table as claimed
                    for each statement execute function slow_claim()""");
        var abandoned =
                Stream.generate(() -> world.asked(healthy, 1)).limit(300).toList();
        Sql.transact(service.database, transaction -> {
            new Outbox().insert(transaction, abandoned, Instant.EPOCH);
            return 0;
        });
        world.owe(healthy, abandoned.size());
        // Ends the rest, in which the service sweeps only every few seconds.
        world.ask(healthy, 1);

        world.awaitAccountsInOrder();
    }

    private void whenStoringTheFaultyTally(String statements) throws SQLException {
        execute("""
                create or replace function fault() returns trigger language plpgsql as $$ begin
                    if new.id = '%s' then %s; end if;
                    return new;
                end $$;
                do $$ begin
                    if not exists (select from pg_trigger where tgname = 'fault') then
                        create trigger fault before insert on tallies for each row execute function fault();
                    end if;
                end $$""".formatted(faulty, statements));
    }

    private static void execute(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(world.surroundings.jdbcUrl());
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
