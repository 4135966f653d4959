package dev.warren.internal.connections;

import dev.warren.internal.support.ProblemLog;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Reports a pool whose own thread waits for the database to finish a login. The driver has no deadline for that by
 * default, and Warren can neither reach the socket nor interrupt the thread. Only for the watchdog's thread.
 */
final class StalledLogins {

    static final String DRIVER = org.postgresql.Driver.class.getName();

    private final ProblemLog problems = new ProblemLog(LoggerFactory.getLogger(ConnectionWatchdog.class));
    private Set<Thread> connecting = Set.of();
    private int ticks;

    /** @param isPoolAwaited whether a thread has waited for a connection since the last call, a second ago */
    void check(boolean isPoolAwaited) {
        if (!isPoolAwaited || ++ticks % Borrowing.LONGEST_CONNECT_SECONDS != 0) {
            return;
        }
        Set<Thread> before = connecting;
        connecting = Thread.getAllStackTraces().entrySet().stream()
                .filter(it -> Stream.of(it.getValue())
                        .anyMatch(frame -> frame.getClassName().equals(DRIVER)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        connecting.stream()
                .filter(before::contains)
                .forEach(it -> problems.occurred(
                        it.getName(),
                        ("The pool's thread %s is still waiting for the database to finish a login, so the pool may open"
                                        + " no further connection. Add loginTimeout=15 to the JDBC URL, and restart")
                                .formatted(it.getName())));
    }
}
