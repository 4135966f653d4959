package dev.warren;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.requests.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import javax.sql.DataSource;

/**
 * A service whose handler fails twice for each event. Its {@code main} runs on the released library, so this class uses
 * only what that had.
 */
final class ReleasedDepot {
    static final String TABLES = "create table attempts (name text, release text); create table done (name text)";
    static final Request<Crate, Crate> ECHO = new Request<>("depot.echo.v1", Crate.class, Crate.class);

    private static final Map<ReleasedLibrary, String> DEFINITIONS = new EnumMap<>(ReleasedLibrary.class);

    @Event("depot.crate.v1")
    record Crate(String name) {}

    private ReleasedDepot() {}

    static WarrenBuilder depot(DataSource database, String release) {
        return Warren.service("depot")
                .database(database)
                .publishes(Crate.class)
                .answers(ECHO, crate -> crate)
                .retries(Crate.class, Retries.times(2, Duration.ofSeconds(1)))
                .on(Crate.class, (crate, transaction) -> {
                    if (countAttempt(database, crate, release) < 3) {
                        throw new IllegalStateException("not yet");
                    }
                    Sql.update(transaction.connection(), "insert into done values (?)", crate.name());
                });
    }

    private static int countAttempt(DataSource database, Crate crate, String release) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, "insert into attempts values (?, ?)", crate.name(), release));
        return Sql.select(database, "select from attempts where name = ?", row -> true, crate.name())
                .size();
    }

    /** Returns the definitions that the released library generates. */
    static synchronized String definitions(ReleasedLibrary release, String vhost) throws Exception {
        if (!DEFINITIONS.containsKey(release)) {
            DEFINITIONS.put(
                    release, new String(start(release).getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        }
        return DEFINITIONS.get(release).replace("VHOST", vhost);
    }

    static Process start(ReleasedLibrary release, String... arguments) throws Exception {
        return release.program(ReleasedDepot.class, arguments)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(arguments.length == 0 ? ProcessBuilder.Redirect.PIPE : ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Prints the definitions, or with a database and a broker, publishes an event and runs until its input ends. */
    public static void main(String[] arguments) throws IOException, SQLException, InterruptedException {
        var database = new HikariDataSource();
        if (arguments.length == 0) {
            System.out.print(depot(database, "released").definitions("VHOST"));
            return;
        }
        database.setJdbcUrl(arguments[0]);
        database.setUsername(arguments[1]);
        database.setPassword(arguments[2]);
        database.setMinimumIdle(0);
        try (database;
                var warren = depot(database, "released").broker(arguments[3]).start()) {
            warren.awaitBroker(Duration.ofMinutes(2));
            Sql.transact(database, transaction -> {
                warren.publish(transaction, new Crate("released"));
                return true;
            });
            System.in.readAllBytes();
        }
    }
}
