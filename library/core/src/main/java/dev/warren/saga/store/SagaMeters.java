package dev.warren.saga.store;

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
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the instances that end and those that are parked. */
final class SagaMeters {

    private static final Logger log = LoggerFactory.getLogger(SagaMeters.class);
    private static final Duration PARKED_INTERVAL = Duration.ofSeconds(5);

    private static final String PARKED = """
            select name, (select count(*) from /*warren.*/warren_sagas
                          where saga = name and status = 'PARKED' and step is not null) as parked
            from unnest(?::text[]) as name""";

    private final MeterRegistry registry;
    private final Map<String, Long> parked = new ConcurrentHashMap<>();
    private volatile long nextCount = System.nanoTime();

    SagaMeters(Set<String> sagas, MeterRegistry registry) {
        this.registry = registry;
        for (String saga : sagas) {
            parked.put(saga, 0L);
            Gauge.builder("warren.sagas.parked", parked, it -> it.getOrDefault(saga, 0L))
                    .description(
                            "Saga instances that need an operator, because a function has thrown or a compensation keeps failing")
                    .tag("saga", saga)
                    .register(registry);
            ended(saga, SagaStatus.COMPLETED);
            ended(saga, SagaStatus.COMPENSATED);
        }
    }

    private Counter ended(String saga, SagaStatus status) {
        return Counter.builder("warren.sagas.ended")
                .description("Saga instances that have completed or were compensated")
                .tags("saga", saga, "status", status.name().toLowerCase(Locale.ROOT))
                .register(registry);
    }

    void count(States.Change<StoredSaga> change) {
        StoredSaga saga = change.after();
        if (change.before() != null && change.before().status() == saga.status()) {
            return;
        }
        if (saga.status() == SagaStatus.COMPLETED || saga.status() == SagaStatus.COMPENSATED) {
            ended(saga.key().saga(), saga.status()).increment();
        } else if (saga.status() == SagaStatus.PARKED) {
            log.error(
                    "An instance of saga {} is parked in step {} and needs an operator. Fix the cause, then retry the"
                            + " step: {}",
                    saga.key().saga(),
                    saga.step(),
                    saga.state() instanceof SagaState<?> state
                            ? state.steps().values().stream()
                                    .filter(it -> it.status() == StepState.Status.PARKED)
                                    .map(StepState::problem)
                                    .collect(Collectors.joining("\n"))
                            : "");
        }
    }

    /** Refreshes the gauge now and then, so that a scrape never waits for the database. */
    void countParked(Connection connection) throws SQLException {
        if (System.nanoTime() - nextCount >= 0) {
            nextCount = System.nanoTime() + PARKED_INTERVAL.toNanos();
            var names = new Sql.Values("text", parked.keySet().toArray());
            Sql.select(connection, PARKED, row -> Map.entry(row.text("name"), row.number("parked")), names)
                    .forEach(it -> parked.put(it.getKey(), it.getValue()));
        }
    }
}
