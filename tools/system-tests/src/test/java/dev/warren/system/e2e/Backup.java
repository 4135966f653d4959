package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Folders;
import dev.warren.system.rig.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/**
 * The data of a rig's PostgreSQL, all four databases at one time, copied while they work: as {@code pg_basebackup} does, which embedded
 * PostgreSQL comes without.
 */
record Backup(Path data, Path copy) {

    /** Blocks until it is complete. It holds all that was committed before, and part of what is committed meanwhile. */
    static Backup of(Database database, Path copy) throws SQLException, IOException {
        Folders.delete(copy);
        try (Connection session = database.connect("order-service");
                Statement sql = session.createStatement()) {
            var data = Path.of(text(sql, "show data_directory"));
            sql.execute("select pg_backup_start('test', fast => true)");
            copyWhileRunning(data, copy);
            String label = text(sql, "select labelfile from pg_backup_stop(wait_for_archive => false)");
            Files.writeString(copy.resolve("backup_label"), label);
            // What was written during the copying makes it consistent.
            copyWhileRunning(data.resolve("pg_wal"), copy);
            Files.delete(copy.resolve("postmaster.pid"));
            return new Backup(data, copy);
        }
    }

    /** Puts it in the place of whatever is there; for a server that does not run. */
    void restore() {
        Folders.delete(data);
        run("cp", "-a", copy.toString(), data.toString());
    }

    /** Like {@code pg_basebackup}, it skips the files that the server deletes in the meantime. */
    private static void copyWhileRunning(Path from, Path to) {
        var outcome = new Command(List.of("cp", "-a", from.toString(), to.toString()), Map.of("LC_ALL", "C")).run();
        if (!outcome.succeeded()) {
            assertThat(outcome.lines()).isNotEmpty().allMatch(it -> it.endsWith("No such file or directory"));
        }
    }

    private static String text(Statement sql, String query) throws SQLException {
        try (ResultSet row = sql.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }

    private static void run(String program, String... arguments) {
        var outcome = Command.of(program, arguments).run();
        assertThat(outcome.exitCode()).as(outcome.tail()).isZero();
    }
}
