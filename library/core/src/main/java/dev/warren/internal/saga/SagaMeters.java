package dev.warren.internal.saga;

import dev.warren.internal.jdbc.GaugeCount;
import dev.warren.internal.support.ProblemLog;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepState;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the instances that end or are parked, and the messages that they ignore or keep. */
final class SagaMeters {

    private static final Logger log = LoggerFactory.getLogger(SagaMeters.class);
    private static final Duration PARKED_INTERVAL = Duration.ofSeconds(5);
    private static final String NO_RESTORE =
            ". No restore is known, because the service reports no gap. If there was none, the reply is probably for a deleted instance";

    private static final String PARKED = """
            select name, (select count(*) from (
                select from /*warren.*/warren_sagas where saga = name and status = 'PARKED' and step is not null
                order by step limit %s) as found) as parked
            from unnest(?::text[]) as name""".formatted(GaugeCount.MOST);

    private final MeterRegistry registry;
    private final Map<String, Long> parked = new ConcurrentHashMap<>();
    private final GaugeCount gauge = new GaugeCount();
    private final ProblemLog undoneWarnings = new ProblemLog(log);
    volatile BooleanSupplier hasGap = () -> false;

    SagaMeters(Set<String> sagas, MeterRegistry registry) {
        this.registry = registry;
        for (String saga : sagas) {
            parked.put(saga, 0L);
            Gauge.builder("warren.sagas.parked", parked, it -> it.getOrDefault(saga, 0L))
                    .description(
                            "Saga instances that need an operator, because a function has thrown, a compensation keeps failing, or a step from the pivot on is refused or unanswered")
                    .tag("saga", saga)
                    .register(registry);
            ended(saga, SagaStatus.COMPLETED);
            ended(saga, SagaStatus.COMPENSATED);
            ignored(saga);
            kept(saga);
        }
    }

    private Counter ended(String saga, SagaStatus status) {
        return Counter.builder("warren.sagas.ended")
                .description("Saga instances that have completed or were compensated")
                .tags("saga", saga, "status", status.name().toLowerCase(Locale.ROOT))
                .register(registry);
    }

    Counter ignored(String saga) {
        return Counter.builder("warren.sagas.ignored")
                .description("Messages that have had no effect on a saga")
                .tag("saga", saga)
                .register(registry);
    }

    private Counter kept(String saga) {
        return Counter.builder("warren.sagas.kept")
                .description("Messages that a saga instance has stored to apply them later")
                .tag("saga", saga)
                .register(registry);
    }

    void countMessages(StoredSaga saga) {
        for (var entry : saga.newHistory()) {
            for (String action : entry.actions()) {
                if (action.startsWith(History.IGNORED)) {
                    ignored(saga.key().saga()).increment();
                } else if (action.startsWith(History.KEPT)) {
                    kept(saga.key().saga()).increment();
                } else if (action.startsWith(History.WARNING)) {
                    String warning = "Saga %s: %s. Key: %s"
                            .formatted(
                                    saga.key().saga(),
                                    action.substring(History.WARNING.length()),
                                    saga.key().key());
                    undoneWarnings.occurred(warning, hasGap.getAsBoolean() ? warning : warning + NO_RESTORE);
                }
            }
        }
    }

    void count(States.Change<StoredSaga> change) {
        StoredSaga saga = change.after();
        countMessages(saga);
        if (change.before() != null && change.before().status() == saga.status()) {
            warnOfFirstFailure(change.before(), saga);
            return;
        }
        if (saga.status() == SagaStatus.COMPLETED || saga.status() == SagaStatus.COMPENSATED) {
            ended(saga.key().saga(), saga.status()).increment();
        } else if (saga.status() == SagaStatus.PARKED) {
            log.error(
                    "An instance of saga {} is parked in step {} and needs an operator. Fix the cause, then retry the"
                            + " step. If it was done by other means, skip it, and if it was undone, mark it as"
                            + " compensated: {}",
                    saga.key().saga(),
                    saga.step(),
                    saga.state() instanceof SagaState<?> state
                            ? state.steps().values().stream()
                                    .filter(it -> it.status().isWaiting() && it.problem() != null)
                                    .map(StepState::problem)
                                    .collect(Collectors.joining("\n"))
                            : "");
        }
    }

    /** The instance is parked only after a second attempt, which can take as long as the step's timeout. */
    private static void warnOfFirstFailure(StoredSaga before, StoredSaga after) {
        if (before.state() instanceof SagaState<?> earlier && after.state() instanceof SagaState<?> state) {
            state.steps().forEach((name, step) -> {
                if (step.status() == StepState.Status.RUNNING
                        && step.problem() != null
                        && step.due() != null
                        && earlier.step(name).problem() == null) {
                    log.warn(
                            "Step {} of saga {} has no answer. The instance has sent its pivot, so the step is retried"
                                    + " until it is answered or an operator skips it",
                            StepNames.base(name),
                            after.key().saga());
                }
            });
        }
    }

    /** Refreshes the gauge now and then, so that a scrape never waits for the database. */
    void countParked(Connection connection) throws SQLException {
        if (gauge.isDue()) {
            var names = new Sql.Values("text", parked.keySet().toArray());
            Sql.select(connection, PARKED, row -> Map.entry(row.text("name"), row.number("parked")), names)
                    .forEach(it -> parked.put(it.getKey(), it.getValue()));
            gauge.counted(parked.values().stream().mapToLong(it -> it).sum(), PARKED_INTERVAL);
        }
    }
}
