package dev.warren;

import dev.warren.local.TestDatabase;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/** The releases of this module, named after the format of their data. */
enum ReleasedLibrary {
    FORMAT_2("2"),
    FORMAT_5("5"),
    FORMAT_6("6"),
    FORMAT_8("8"),
    FORMAT_10("10"),
    FORMAT_10_WITH_ADDITIONS("10-with-additions"),
    FORMAT_11("11"),
    FORMAT_12("12"),
    FORMAT_13("13"),
    LATEST("16");

    private final Path folder;

    ReleasedLibrary(String format) {
        folder = Path.of("src/test/resources/released/" + format);
    }

    String jar() {
        return folder.resolve("warren-messaging.jar").toString();
    }

    /** Prepares a process that runs a test class with this release in place of the current code. */
    ProcessBuilder program(Class<?> main, String... arguments) throws URISyntaxException {
        var current = Path.of(
                Warren.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        var command = ChildJvm.command(main, entry -> Path.of(entry).equals(current) ? jar() : entry);
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Restores a dump that this release wrote. It uses no pool, because a dump changes the session's search path. */
    void restore(String dump, TestDatabase tables) throws IOException, SQLException {
        try (var session = DriverManager.getConnection(tables.jdbcUrl(), tables.owner(), tables.password());
                var statement = session.createStatement()) {
            statement.execute(Files.readString(folder.resolve(dump)));
        }
    }
}
