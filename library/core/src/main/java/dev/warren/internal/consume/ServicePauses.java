package dev.warren.internal.consume;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.events.Machine;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.support.ProblemLog;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The handlers that an operator has paused in all instances. Each instance polls the table. Thread-safe. */
public final class ServicePauses {

    /** A pause must reach every instance within five seconds. */
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private static final String SELECT =
            "select handler, actor, reason, since from /*warren.*/warren_pauses where service = ?";
    private static final String INSERT = """
            insert into /*warren.*/warren_pauses (service, handler, actor, reason, since) values (?, ?, ?, ?, now())
            on conflict do nothing""";
    private static final String DELETE = "delete from /*warren.*/warren_pauses where service = ? and handler = ?";

    public record Pause(String actor, @Nullable String reason, Instant since) {}

    /** Stops these handlers, and continues all others. */
    public interface Target {
        void pause(Set<String> handlers) throws InterruptedException;
    }

    private final ProblemLog problems = new ProblemLog(LoggerFactory.getLogger(ServicePauses.class));
    private final String service;
    private final DataSource database;
    private final Target target;
    private volatile Map<String, Pause> current = Map.of();
    private volatile long readAt = System.nanoTime();

    public ServicePauses(String service, DataSource database, Target target) {
        this.service = service;
        this.database = database;
        this.target = target;
    }

    /** Returns the pauses as they were last read, by handler. */
    public Map<String, Pause> current() {
        return current;
    }

    /** Returns false if the handler is already paused. Call {@link #refresh} after the commit. */
    public boolean add(Connection transaction, String handler, String actor, @Nullable String reason)
            throws SQLException {
        return Sql.update(transaction, INSERT, service, handler, actor, reason) == 1;
    }

    /** Returns false if the handler is not paused. Call {@link #refresh} after the commit. */
    public boolean remove(Connection transaction, String handler) throws SQLException {
        return Sql.update(transaction, DELETE, service, handler) == 1;
    }

    /** Reads the pauses and applies them to this instance. Blocks. */
    public synchronized void refresh() throws SQLException, InterruptedException {
        target.pause(store(Sql.select(database, SELECT, ServicePauses::pause, service)));
        readAt = System.nanoTime();
    }

    /** Like {@link #refresh}, for the reading that precedes the first delivery. */
    public void readAtStart() throws SQLException {
        try {
            refresh();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("The start was interrupted", e);
        }
    }

    /** Reads the pauses in the caller's transaction, and returns the paused handlers for the caller to apply. */
    public Set<String> read(Connection transaction) throws SQLException {
        return store(Sql.select(transaction, SELECT, ServicePauses::pause, service));
    }

    private Set<String> store(List<Map.Entry<String, Pause>> rows) {
        var read = rows.stream().collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        current = read;
        return read.keySet();
    }

    private static Map.Entry<String, Pause> pause(Row row) throws SQLException {
        return Map.entry(row.text("handler"), new Pause(row.text("actor"), row.text("reason"), row.time("since")));
    }

    /** Polls until the service stops. */
    public void follow(Machine machine, CountDownLatch stopping) throws InterruptedException {
        while (!machine.happens(stopping, INTERVAL)) {
            try {
                refresh();
                problems.allEnded("The pauses of handlers can be read again");
            } catch (SQLException | RuntimeException e) {
                problems.occurred(
                        "reading",
                        "The pauses of handlers cannot be read, so each handler stays as it is until a retry succeeds: "
                                + Failures.reason(e));
            }
        }
    }

    public List<Unfinished> unfinished() {
        var age = Duration.ofNanos(System.nanoTime() - readAt);
        return age.compareTo(INTERVAL.multipliedBy(2)) > 0
                ? List.of(new Unfinished(Unfinished.Kind.DUE, age, "the pauses of handlers have not been read"))
                : List.of();
    }
}
