package dev.warren.internal.health;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records what this instance declares in the database, and answers what the other instances declare. Thread-safe. */
public final class InstanceDeclarations {

    /** Counted while the service runs. Messages are postponed repeatedly meanwhile, so it must not be hours. */
    public static final Duration REMOVED_AFTER = Duration.ofMinutes(10);

    /** An SQL condition that is true if several instances run a handler. Bind the service and the handler's name. */
    public static final String IS_SHARED = """
            (select count(*) > 1 from /*warren.*/warren_instances
             where service = ? and not is_stopped and seen_at > now() - interval '%s seconds' and exists (
                 select from unnest(declared) as it where starts_with(it, E'HANDLER\\t' || ? || E'\\t')))""".formatted(InstanceRows.SILENCE.toSeconds());

    /** An SQL query for the ids of the instances that have a recent heartbeat, including those that are stopping. */
    public static final String ALIVE =
            "select id::text from /*warren.*/warren_instances where seen_at > now() - interval '%s seconds'"
                    .formatted(InstanceRows.SILENCE.toSeconds());

    private static final Logger log = LoggerFactory.getLogger(InstanceDeclarations.class);
    private static final Duration INTERVAL = InstanceRows.SILENCE.dividedBy(3);
    private static final Duration AT_STOP = Duration.ofSeconds(1);

    /** Adapts shared state to the declarations, in the transaction of each heartbeat. */
    public interface Observer {
        void observe(Connection transaction, Peers peers) throws SQLException;
    }

    private final ProblemLog problems = new ProblemLog(log);
    private final DataSource database;
    private final InstanceRows rows;
    private final Set<Declared> own = ConcurrentHashMap.newKeySet();
    private final List<Observer> observers = new CopyOnWriteArrayList<>();
    private final Semaphore requests = new Semaphore(0);
    private final Thread thread = Waits.thread("instances", this::run);
    private volatile Peers peers = Peers.NONE;
    private volatile boolean isStopped;
    private volatile long writtenAt = System.nanoTime();
    private @Nullable Instant firstBeat;
    private volatile @Nullable Instant lastBeat;

    public InstanceDeclarations(Participant service, DataSource database) {
        this.database = database;
        rows = new InstanceRows(service, UUID.randomUUID());
    }

    public UUID id() {
        return rows.instance();
    }

    /** The next heartbeat records them. */
    public void declare(Collection<Declared> declared) {
        own.addAll(declared);
    }

    public void observe(Observer observer) {
        observers.add(observer);
    }

    /** Returns the last reading, which is up to ten seconds old. Never blocks. */
    public Peers peers() {
        return peers;
    }

    /** Reads the declarations now, and records nothing. */
    public Peers read(Connection transaction) throws SQLException {
        Instant last = lastBeat;
        return rows.read(transaction, Set.copyOf(own), last == null ? now(transaction) : last, Instant.EPOCH);
    }

    /** Returns what the other instances declare or have declared, unless it counts as removed. */
    public Set<Declared> readAll(Connection transaction) throws SQLException {
        return rows.read(transaction, Set.of(), now(transaction), Instant.EPOCH).lacking();
    }

    /** Returns what each other running instance declares. */
    public List<Set<Declared>> readRunning(Connection transaction) throws SQLException {
        return rows.readRunning(transaction, now(transaction));
    }

    /** Returns the handlers that any instance has recorded, including removed ones. Ignore their queues. */
    public Set<Declared> readKnownHandlers(Connection transaction) throws SQLException {
        return rows.readKnownHandlers(transaction);
    }

    /** Never blocks. */
    public void refreshSoon() {
        requests.release();
    }

    /** Runs a heartbeat on the calling thread. */
    public synchronized void refresh() throws SQLException {
        lastBeat = Sql.transact(database, transaction -> {
            Sql.update(transaction, "set transaction isolation level read committed");
            Instant now = now(transaction);
            // An outage silences all instances, so the others are judged by the time of the previous heartbeat.
            Instant present = Objects.requireNonNullElse(lastBeat, now);
            firstBeat = Objects.requireNonNullElse(firstBeat, now);
            Instant removed = present.minus(REMOVED_AFTER);
            peers = rows.read(
                    transaction, Set.copyOf(own), present, removed.isAfter(firstBeat) ? removed : Instant.EPOCH);
            rows.write(transaction, peers, isStopped);
            for (Observer observer : isStopped ? List.<Observer>of() : observers) {
                observer.observe(transaction, peers);
            }
            return now;
        });
        writtenAt = System.nanoTime();
    }

    private static Instant now(Connection transaction) throws SQLException {
        return Sql.select(
                        transaction,
                        "select now()" + TransactionLease.of(transaction).column(),
                        row -> row.time("now"))
                .getFirst();
    }

    /** Call it when the tables exist, and before the first delivery. */
    public void start() {
        writtenAt = System.nanoTime();
        beat();
        thread.start();
    }

    private void run() throws InterruptedException {
        boolean isLast = false;
        while (!isLast) {
            var unused = requests.tryAcquire(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            requests.drainPermits();
            isLast = isStopped;
            beat();
        }
    }

    private void beat() {
        try {
            refresh();
            problems.allEnded("The declarations of the instances are exchanged again");
        } catch (SQLException | RuntimeException e) {
            if (isStopped || FailurePolicy.kindOf(e).mayBeOutage()) {
                log.debug("The declarations of this instance were not recorded: {}", Failures.reason(e));
            } else {
                problems.occurred(
                        "beat",
                        "The declarations of this instance cannot be recorded, which is retried: "
                                + Failures.reason(e));
            }
        }
    }

    public List<Unfinished> unfinished() {
        var age = Duration.ofNanos(System.nanoTime() - writtenAt);
        return age.compareTo(INTERVAL.multipliedBy(2)) > 0
                ? List.of(new Unfinished(
                        Unfinished.Kind.DUE, age, "the declarations of this instance have not been recorded"))
                : List.of();
    }

    /** Records the stop, and blocks for a second at most. */
    public void close() throws InterruptedException {
        isStopped = true;
        requests.release();
        thread.join(AT_STOP.toMillis());
    }
}
