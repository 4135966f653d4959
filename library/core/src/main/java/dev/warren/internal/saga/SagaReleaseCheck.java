package dev.warren.internal.saga;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at startup that this release can continue the stored sagas. The start waits only for a sample. After a change of
 * a definition, the other instances are then checked in the background. Thread-safe.
 */
public final class SagaReleaseCheck implements InstanceDeclarations.Observer {

    private static final Logger log = LoggerFactory.getLogger(ReleaseCheck.class);
    private static final Duration RETRY = Duration.ofMinutes(1);

    private static final String HAS_ACTIVE =
            "select from /*warren.*/warren_sagas where saga = ? and step is not null limit 1";

    private final ReleaseCheck check;
    private final KnownDefinitions definitions;
    private final Clock clock;
    private final DataSource database;
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();
    private final AtomicBoolean isBegun = new AtomicBoolean();
    private volatile @Nullable String problem;
    private volatile @Nullable String unattended;

    /** The sagas that this instance lacks, and has seen in other running instances. */
    private final Set<String> elsewhere = ConcurrentHashMap.newKeySet();

    public SagaReleaseCheck(ReleaseCheck check, KnownDefinitions definitions, Clock clock, DataSource database) {
        this.check = check;
        this.definitions = definitions;
        this.clock = clock;
        this.database = database;
    }

    public List<Declared> declarations() {
        return check.programs().names().stream()
                .map(it -> new Declared(Declared.Kind.SAGA, it))
                .toList();
    }

    private List<String> runningElsewhere(Peers peers) {
        return peers.running().stream()
                .filter(it -> it.kind() == Declared.Kind.SAGA)
                .map(Declared::name)
                .filter(it -> !check.programs().names().contains(it)
                        && !check.abandoned().contains(it))
                .toList();
    }

    private ReleaseCheck ofOwnSagas() {
        var others = new HashSet<>(check.abandoned());
        others.addAll(elsewhere);
        return new ReleaseCheck(check.programs(), others);
    }

    @Override
    public void observe(Connection transaction, Peers peers) throws SQLException {
        List<String> running = runningElsewhere(peers);
        elsewhere.addAll(running);
        var waiting = new TreeSet<String>();
        for (String saga : elsewhere) {
            if (!running.contains(saga)
                    && !Sql.select(transaction, HAS_ACTIVE, row -> true, saga).isEmpty()) {
                waiting.add(saga);
            }
        }
        String found = waiting.isEmpty()
                ? null
                : "The sagas %s have active instances, but no running process has their definition. Start one"
                        .formatted(waiting);
        if (found != null && !found.equals(unattended)) {
            log.warn("{}", found);
        }
        unattended = found;
    }

    public List<String> beforeStart(Connection transaction, Peers peers) throws SQLException {
        for (StepsProgram<?> saga : check.programs().withSteps()) {
            if (KnownDefinitions.runsInFormat6(transaction, saga.name())) {
                return List.of(
                        "Saga %s also runs in an instance of data format 6. Stop all instances, and wait 30 seconds"
                                .formatted(saga.name()));
            }
        }
        elsewhere.addAll(runningElsewhere(peers));
        ReleaseCheck.Result result = ofOwnSagas().sample(transaction, clock.instant());
        if (result.problems().isEmpty() && !check.programs().names().isEmpty()) {
            boolean isRestart = definitions.ranLast(transaction);
            definitions.register(transaction);
            for (StepsProgram<?> saga : check.programs().withSteps()) {
                saga.links.record(transaction, definitions.fingerprint(saga.name()));
                definitions.distinguishFromFormat6(transaction, saga.name());
            }
            if (!result.isComplete() && !isRestart && isBegun.compareAndSet(false, true)) {
                Waits.thread("saga-check", this::checkAll).start();
            }
        }
        return result.problems();
    }

    private void checkAll() throws InterruptedException {
        // The first pause lets the start's own transaction commit.
        for (Duration pause = Duration.ofSeconds(1); !Waits.happens(stopping, pause); pause = RETRY) {
            try {
                List<String> problems =
                        Sql.transact(database, it -> ofOwnSagas().beforeStart(it, clock.instant()));
                problem = problems.isEmpty() ? null : String.join("; ", problems);
                problems.forEach(
                        it -> log.error("This release cannot continue all sagas. Correct it or roll it back. {}", it));
                return;
            } catch (SQLException | RuntimeException e) {
                problem = "the check of stored sagas failed and will be retried: " + Failures.reason(e);
                log.warn("The check of stored sagas failed and will be retried in a minute: {}", Failures.reason(e));
            }
        }
    }

    /** Adds a problem that was found after the start to the service's health details. */
    public void describe(Map<String, Object> health) {
        Optional.ofNullable(problem)
                .or(() -> Optional.ofNullable(unattended))
                .ifPresent(it -> health.put("storedSagas", it));
    }

    public void close() {
        stopping.complete(null);
    }
}
