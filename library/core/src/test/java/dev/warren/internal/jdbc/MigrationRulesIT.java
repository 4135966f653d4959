package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that no released migration has changed, and that a new one lets the running release continue. It covers the
 * library and the services in the root of the checkout, but not the examples.
 *
 * <p>A migration must not scan a table while it holds a lock that blocks writes. These forms are safe:
 *
 * <ul>
 *   <li>An index: {@code create index concurrently if not exists}, in a migration of its own.
 *   <li>A column with a constant default or {@code now()}: one {@code add column}.
 *   <li>A column whose default differs by row: {@code add column}, then {@code set default}, then fill it in batches.
 *   <li>Another type: add a new column, fill it in batches, and read it from the next release on.
 *   <li>A check or a foreign key: {@code add constraint … not valid}, and {@code validate constraint} in the next
 *       migration.
 *   <li>{@code set not null}: first add and validate {@code check (… is not null)} in that way.
 *   <li>A unique constraint: create its index concurrently, and {@code add constraint … unique using index} in the next
 *       migration.
 *   <li>An update or a deletion of many rows: batches that each commit.
 * </ul>
 *
 * <p>A script with batches needs the line {@code executeInTransaction=false} in a file that has the script's name
 * followed by {@code .conf}. An interrupted script runs again, so it must skip the rows that it has updated:
 *
 * <pre>{@code
 * do $$
 * declare
 *     low bigint := (select min(id) from parcels);
 *     newest constant bigint := (select max(id) from parcels);
 * begin
 *     while low <= newest loop
 *         update parcels set label = 'parcel ' || id where id between low and low + 9999 and label is null;
 *         commit;
 *         low := (select min(id) from parcels where id > low + 9999);
 *     end loop;
 * end $$;
 * }</pre>
 *
 * <p>It misses the rows that the running release writes behind it. Let one release write the new column, and fill the
 * remaining rows in the next.
 */
@Tag("slow")
class MigrationRulesIT {

    /** A line for each script of a release: checksum and path. With a release its new ones are added. */
    private static final Path RELEASED = Path.of("src/test/resources/released-migrations.txt");

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    private static final TestDatabase ORDERS = TestDatabase.fresh();

    /** Of all services, whose tables have names of their own. */
    private static final TestDatabase EVERYTHING = TestDatabase.fresh();

    private static final AtomicInteger HISTORIES = new AtomicInteger();

    @TempDir
    private Path folder;

    static Stream<Path> folders() throws IOException {
        try (var modules = Files.list(PROJECT)) {
            return Stream.concat(modules, Stream.of(PROJECT.resolve("library/core")))
                    .flatMap(module -> Stream.of("db/messaging", "db/migration")
                            .map(module.resolve("src/main/resources")::resolve))
                    .filter(Files::isDirectory)
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("folders")
    void released_migrations_stay_as_they_are_and_new_ones_let_others_work(Path scripts)
            throws IOException, SQLException {
        Map<String, String> released = released(scripts);
        Flyway flyway = flyway(
                EVERYTHING, scripts, List.copyOf(released.keySet()), "schema_history_" + HISTORIES.incrementAndGet());
        if (scripts.endsWith("messaging")) {
            fillOutbox(flyway);
        }
        flyway.migrate();

        var now = Arrays.stream(flyway.info().applied())
                .collect(Collectors.toMap(MigrationInfo::getScript, it -> String.valueOf(it.getChecksum())));
        assertThat(now).containsAllEntriesOf(released);
    }

    /** The rules are about full tables, and a migration may index the outbox while it is small. */
    private static void fillOutbox(Flyway flyway) throws SQLException {
        Flyway.configure()
                .configuration(flyway.getConfiguration())
                .target("1")
                .load()
                .migrate();
        Sql.transact(flyway.getConfiguration().getDataSource(), it -> Sql.update(it, """
                insert into outbox select gen_random_uuid(), '', '', '', repeat('x', 500)::bytea, now(), now()
                from generate_series(1, 3000)"""));
    }

    private static Map<String, String> released(Path scripts) throws IOException {
        String module = PROJECT.relativize(scripts) + "/";
        return Files.readAllLines(RELEASED).stream()
                .map(line -> line.split(" "))
                .filter(line -> line[1].startsWith(module))
                .collect(Collectors.toMap(line -> line[1].substring(module.length()), line -> line[0]));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            create index by_note on orders (note)                                           | create index concurrently
            alter table orders alter total type bigint                                      | add another column
            alter table orders alter note set not null                                      | add constraint … check (… is not null) not valid
            alter table orders add check (total > 0)                                        | not valid
            alter table orders add foreign key (user_id) references users                   | not valid
            alter table orders add unique (id)                                              | create unique index concurrently
            alter table orders add token uuid default gen_random_uuid()                     | add column without a default
            alter table orders add position bigint generated always as identity             | add column without a default
            update orders set note = 'none' where note is null                              | in batches
            alter table orders add label text; update orders set label = note               | in batches
            """)
    void what_makes_others_wait_on_a_full_table_is_refused_with_what_to_write_instead(String sql, String instead) {
        assertThatThrownBy(() -> migrate(sql, true))
                .hasMessageContaining("goes through all of [orders")
                .hasMessageContaining(instead);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alter table orders add country text not null default 'ZZ'",
                "alter table orders add placed_at timestamptz default now()",
                "alter table orders add constraint positive check (total > 0) not valid",
                "alter table orders validate constraint positive",
                "create table items (order_id int primary key, user_id int references users); create index on items (user_id)",
                "create index concurrently if not exists by_total on orders (total)",
                "drop index concurrently if exists by_total"
            })
    void what_takes_a_moment_or_lets_others_write_is_fine(String sql) {
        assertThatCode(() -> migrate(sql, true)).doesNotThrowAnyException();
    }

    @Test
    void outside_of_a_transaction_only_what_can_run_twice_and_lets_others_write_is_fine() {
        assertThatCode(() -> migrate("do $$ begin update orders set note = ''; commit; end $$", false))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> migrate("alter table orders add hint text", false))
                .hasMessageContaining("is not in a transaction");
        assertThatThrownBy(() -> migrate("create index concurrently by_note on orders (note)", true))
                .hasMessageContaining("if not exists");
    }

    /** On tables of a release before. */
    private void migrate(String sql, boolean inTransaction) throws IOException {
        Files.writeString(folder.resolve("V001__before.sql"), """
                create table if not exists users (id int primary key);
                create table if not exists orders (id int, user_id int, note text, total int)""");
        Files.writeString(folder.resolve("V002__change.sql"), sql + ";");
        Files.writeString(folder.resolve("V002__change.sql.conf"), inTransaction ? "" : "executeInTransaction=false");
        flyway(ORDERS, folder, List.of("V001__before.sql"), "schema_history_" + HISTORIES.incrementAndGet())
                .migrate();
    }

    private static Flyway flyway(TestDatabase database, Path scripts, List<String> released, String history) {
        return Flyway.configure()
                .dataSource(database.jdbcUrl(), database.owner(), database.password())
                .locations("filesystem:" + scripts)
                .table(history)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .configuration(Map.of("flyway.postgresql.transactional.lock", "false"))
                .callbacks(new MigrationRules(released))
                .load();
    }
}
