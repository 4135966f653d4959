package dev.warren.system.timings;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.rig.Database;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs one program of {@code tools/contest/timings} at a time, with a database and a virtual host of its own. */
final class LibraryProgram implements AutoCloseable {

    private final IsolatedShop shop;
    private String name = "";
    private volatile @Nullable Process process;

    LibraryProgram(IsolatedShop shop) {
        this.shop = shop;
    }

    /** Blocks until the program has started and warmed itself up, unless it already runs. */
    void switchTo(String program) throws IOException, SQLException {
        if (program.equals(name)) {
            return;
        }
        close();
        name = program;
        var command = Jvm.command(List.of(
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                shop.project
                        .resolve("tools/contest/timings/target/contestant.jar")
                        .toString(),
                "dev.warren.timings.With" + program));
        var builder = IsolatedShop.process(command).redirectError(log().toFile());
        builder.environment().put("CONTEST_DATABASE", createDatabase(program.toLowerCase(Locale.ROOT)));
        builder.environment().put("CONTEST_BROKER", createVhost(program));
        process = builder.start();
        awaitAnswer();
    }

    private String createDatabase(String database) throws SQLException {
        Database server = shop.servers.database();
        return Database.jdbcUrl(server.createWithTable(database, "steps", "id uuid, step text"), server.port());
    }

    private String createVhost(String vhost) {
        ManagementApi admin = shop.servers.broker().admin();
        admin.createVhost(vhost);
        admin.grant(admin.user(), vhost, ".*", ".*", ".*");
        return shop.servers.broker().administratorUri(vhost);
    }

    /** Returns 0, because an operation has no answer. */
    int perform(String command) throws IOException {
        var input = Objects.requireNonNull(process).outputWriter(StandardCharsets.UTF_8);
        input.write(command + "\n");
        input.flush();
        awaitAnswer();
        return 0;
    }

    /** A program exits if an operation fails or times out. */
    private void awaitAnswer() throws IOException {
        if (!"done"
                .equals(Objects.requireNonNull(process)
                        .inputReader(StandardCharsets.UTF_8)
                        .readLine())) {
            throw new LocalException("CONTESTANT_FAILED", "%s has exited; see %s".formatted(name, log()));
        }
    }

    private Path log() {
        return shop.home.log(name);
    }

    @Override
    public void close() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
        }
    }
}
