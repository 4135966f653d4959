package dev.warren;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the SQL that creates the library's tables. Use it if services are not allowed to create tables in your
 * database: run {@code java -cp warren-messaging.jar dev.warren.Tables} and apply the output.
 *
 * <p>The tables are created in the first schema of the search path. For {@code messaging.schema=warren}, create that
 * schema and run {@code set search_path = warren} first. Grant the service's role {@code USAGE} on the schema, and
 * {@code SELECT}, {@code INSERT}, {@code UPDATE} and {@code DELETE} on its tables.
 *
 * <h2>The tables</h2>
 *
 * <ul>
 *   <li>{@code outbox}: unconfirmed and delayed events, and retries.
 *   <li>{@code publishing}: when the service could last publish, for postponing deadlines.
 *   <li>{@code inbox}: the ids of handled messages.
 *   <li>{@code suspects}: counters for messages that may be crashing their consumer.
 *   <li>{@code dead_letters}, {@code dead_letter_audit}, {@code redrives}: dead letters and the actions on them.
 *   <li>{@code ordered_subjects}, {@code ordered_types}: the last events of each subject, and the ordered types.
 *   <li>{@code held_events}, {@code warren_waiting_events}: ordered events that wait or have failed.
 *   <li>{@code warren_sagas}, {@code warren_saga_audit}: saga instances and the actions on them.
 *   <li>{@code warren_saga_calls}, {@code warren_saga_commands}: their open calls and unanswered commands.
 *   <li>{@code warren_saga_definitions}: the sagas of each release.
 *   <li>{@code warren_console_audit}, {@code warren_pauses}: other actions of operators, and paused handlers.
 *   <li>{@code warren_markers}, {@code warren_subscriptions}: the state of a recovery, and when each handler was added.
 *   <li>{@code warren_instances}, {@code warren_queues}: what each instance declares, and the consumed queues.
 *   <li>{@code warren_consumers}, {@code warren_returning_messages}: what deadlines wait for.
 *   <li>{@code erased_subjects}, {@code warren_erasures}: erased subjects, and unfinished erasures.
 *   <li>{@code warren_published_fields}: the fields of the published and consumed events in each release.
 *   <li>{@code caught_up}: whether the service has caught up from the journal.
 *   <li>{@code warren_services}: the service that owns the tables.
 *   <li>{@code messaging_schema_history}: the applied migrations.
 * </ul>
 *
 * <p>Warren adds indexes to some tables in the background once they exceed 1 MiB. If it may not, it logs the statements
 * for an administrator.
 *
 * <h2>Moving the tables to another schema</h2>
 *
 * <p>{@code messaging.schema} does not move existing tables. Stop all instances, run these statements as the owner,
 * grant the privileges, and start with the setting:
 *
 * {@snippet lang=sql :
 * create schema warren;
 * do $$
 * declare name text;
 * begin
 *     foreach name in array array['outbox', 'publishing', 'inbox', 'suspects', 'dead_letters', 'dead_letter_audit',
 *         'redrives', 'ordered_subjects', 'ordered_types', 'held_events', 'warren_sagas', 'warren_saga_audit',
 *         'warren_saga_calls', 'warren_saga_definitions', 'warren_console_audit', 'erased_subjects', 'caught_up',
 *         'warren_services', 'warren_pauses', 'warren_markers', 'warren_subscriptions', 'warren_queues',
 *         'warren_consumers', 'warren_returning_messages', 'warren_instances', 'warren_waiting_events',
 *         'warren_saga_commands', 'warren_erasures', 'warren_published_fields', 'messaging_schema_history']
 *     loop
 *         execute format('alter table %I set schema warren', name);
 *     end loop;
 * end $$;
 * }
 *
 * @since 0.1.0
 */
public final class Tables {

    /** As Flyway's own baseline: it finds nothing left to do, and goes on from there if it is allowed to one day. */
    private static final String HISTORY = """

            create table if not exists messaging_schema_history (
                installed_rank int primary key, version varchar(50), description varchar(200) not null, type varchar(20) not null,
                script varchar(1000) not null, checksum int, installed_by varchar(100) not null,
                installed_on timestamp not null default now(), execution_time int not null, success boolean not null
            );
            delete from messaging_schema_history;
            insert into messaging_schema_history values (1, '%s', 'by script', 'BASELINE', 'by script', null, current_user, now(), 0, true);
            """;

    /** No service of an earlier release can be using new tables. */
    private static final String ADMIT_NO_GUESTS = "delete from warren_services where name = '*';\n";

    private Tables() {}

    /**
     * Prints the SQL to standard output.
     *
     * @param arguments none for a new database; for an upgrade, the highest version in {@code messaging_schema_history}
     * @throws IllegalArgumentException if the argument is not a known version
     */
    public static void main(String[] arguments) throws IOException, URISyntaxException {
        System.out.print(script(arguments.length == 0 ? "0" : String.join(" ", arguments)));
    }

    static String script(String after) throws IOException, URISyntaxException {
        var scripts = scripts();
        if (!after.matches("[0-9]{1,3}") || Integer.parseInt(after) > scripts.size()) {
            throw new IllegalArgumentException(
                    ("The version must be 0..%s but was %s. Pass the highest version in the table "
                                    + "messaging_schema_history")
                            .formatted(scripts.size(), after));
        }
        return String.join("\n", scripts.subList(Integer.parseInt(after), scripts.size()))
                + (Integer.parseInt(after) == 0 ? ADMIT_NO_GUESTS : "")
                + HISTORY.formatted(scripts.size());
    }

    private static List<String> scripts() throws IOException, URISyntaxException {
        Path engine = Path.of(
                Tables.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (var jar = Files.isDirectory(engine) ? null : FileSystems.newFileSystem(engine);
                var files = Files.list((jar == null ? engine : jar.getPath("/")).resolve("db/messaging"))) {
            var scripts = new ArrayList<String>();
            for (Path file :
                    files.filter(it -> it.toString().endsWith(".sql")).sorted().toList()) {
                scripts.add(Files.readString(file));
            }
            return scripts;
        }
    }
}
