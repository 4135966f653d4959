package dev.warren;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.requests.Request;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/**
 * A service whose handler fails twice for each event. It also runs on the released libraries, so this class uses only
 * what those had.
 */
final class ReleasedDepot {
    static final String TABLES = "create table attempts (name text, release text); create table done (name text)";
    static final Request<Crate, Crate> ECHO = new Request<>("depot.echo.v1", Crate.class, Crate.class);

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

    static String definitions(String vhost) {
        return depot(new HikariDataSource(), "released").definitions(vhost);
    }

    /** Starts the service, and publishes an event. Closing the result stops the service. */
    static AutoCloseable start(String jdbcUrl, String user, String password, String broker) throws Exception {
        var database = new HikariDataSource();
        database.setJdbcUrl(jdbcUrl);
        database.setUsername(user);
        database.setPassword(password);
        database.setMinimumIdle(0);
        var warren = depot(database, "released").broker(broker).start();
        warren.awaitBroker(Duration.ofMinutes(2));
        Sql.transact(database, transaction -> {
            warren.publish(transaction, new Crate("released"));
            return true;
        });
        return () -> {
            try (database) {
                warren.close();
            }
        };
    }
}
