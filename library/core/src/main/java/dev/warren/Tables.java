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
