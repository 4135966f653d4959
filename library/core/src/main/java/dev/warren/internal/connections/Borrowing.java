package dev.warren.internal.connections;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Gives a deadline to a data source that connects or validates on the calling thread. It has none by default, and the
 * watchdog cannot close a connection that Warren has never seen. Interrupting a virtual thread closes its socket.
 *
 * <p>A data source is recognized by its class, so there is no deadline behind a wrapper or a transaction manager. The
 * URL needs {@code loginTimeout} there.
 */
final class Borrowing {

    /** Other data sources may depend on the calling thread, as a routing one does. */
    private static final List<String> CLASSES =
            List.of("org.apache.tomcat.jdbc.pool.", Dbcp.CLASS, "org.postgresql.ds.");

    private static final int LONGEST_VALIDATION_SECONDS = 3;
    static final int LONGEST_CONNECT_SECONDS = 15;

    private Borrowing() {}

    /** @param isRepeatable whether the caller repeats its work after a failure, so that a validation may be ended early */
    static Connection from(DataSource database, boolean isRepeatable) throws SQLException {
        String type = database.getClass().getName();
        if (CLASSES.stream().noneMatch(type::startsWith)) {
            return database.getConnection();
        }
        var borrowed = new FutureTask<Connection>(
                () -> type.equals(Dbcp.CLASS) ? Dbcp.borrow(database) : database.getConnection());
        Thread borrower = Thread.ofVirtual().name("database-borrow").start(borrowed);
        int secondsInDriver = 0;
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return borrowed.get(1, TimeUnit.SECONDS);
                } catch (TimeoutException e) {
                    var classes = Stream.of(borrower.getStackTrace())
                            .map(StackTraceElement::getClassName)
                            .toList();
                    // A wait for a free connection is not limited.
                    secondsInDriver =
                            classes.stream().anyMatch(it -> it.startsWith("org.postgresql.")) ? secondsInDriver + 1 : 0;
                    boolean isPatient = !isRepeatable || classes.contains(StalledLogins.DRIVER);
                    if (secondsInDriver >= (isPatient ? LONGEST_CONNECT_SECONDS : LONGEST_VALIDATION_SECONDS)) {
                        borrower.interrupt();
                    }
                } catch (InterruptedException e) {
                    // The result is still awaited, because an abandoned connection would never be returned.
                    isInterrupted = true;
                    borrower.interrupt();
                } catch (ExecutionException e) {
                    throw e.getCause() instanceof SQLException cause
                            ? cause
                            : new SQLException("The pool has failed", e);
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
