package dev.warren.micronaut;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.Contract;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.messaging.events.ApplicationHeaders;
import dev.warren.saga.SagaDefinition;
import io.micronaut.context.BeanContext;
import io.micronaut.context.annotation.Requires;
import io.micronaut.transaction.TransactionStatus;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records events and sagas instead of sending them, and refuses what the outbox would refuse. Thread-safe. */
@Singleton
@Requires(property = Backend.ENABLED, value = "false")
final class RecordingBackend implements Backend {

    private static final Logger log = LoggerFactory.getLogger(RecordingBackend.class);

    final Recording<RecordedEvent> recording = new Recording<>(this::transaction);
    final RecordedSagas sagas =
            new RecordedSagas(new Recording<>(this::transaction), new Recording<>(this::transaction));

    /** Null in a context without a database. */
    final @Nullable ManagedTransactions transactions;

    private final BeanContext beans;
    private final Map<String, Boolean> declaredSagas = new HashMap<>();

    /** @param contract as it was at the start, because the builder is changed later */
    private record Started(WarrenBuilder builder, Contract<Object> contract) {}

    private volatile @Nullable Started started;

    RecordingBackend(BeanContext beans) {
        this.beans = beans;
        transactions = beans.containsBean(DataSource.class) ? beans.getBean(ManagedTransactions.class) : null;
    }

    private Optional<TransactionStatus<Connection>> transaction() {
        return transactions == null ? Optional.empty() : transactions.status();
    }

    @Override
    public void start(WarrenBuilder service) {
        log.warn("warren.enabled is false: events are recorded in memory, and none are sent or received");
        // It reports inconsistent listeners, as a real start would.
        var unused = service.participant();
        started = new Started(service, service.contract());
    }

    @Override
    public void awaitStart() {
        // No listener or effect runs in the background.
    }

    /** An event as its listeners receive it. */
    record Received(String type, Object event) {}

    /** Converts an event to JSON and back, which also applies upcasts. */
    synchronized Received transmit(Object event) {
        WarrenBuilder builder = started().builder();
        // It refuses an event that is neither published nor consumed.
        var unused = builder.contract().subject().apply(event);
        // Only a publisher can write an event. This builder is never started, so declaring one more has no effect.
        var contract = builder.publishes(event.getClass()).contract();
        String type = contract.type().apply(event);
        return new Received(type, contract.read().apply(type, contract.write().apply(type, event)));
    }

    @Override
    public void publish(Object event, Map<String, String> headers) {
        add(event, headers, null);
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return add(event, headers, due);
    }

    private UUID add(Object event, Map<String, String> given, @Nullable Instant due) {
        requireTransaction("publish " + event.getClass().getSimpleName());
        var contract = started().contract();
        var unused = contract.write().apply(contract.type().apply(event), event);
        var headers = new HashMap<>(given);
        beans.getBeansOfType(PublishInterceptor.class).forEach(interceptor -> interceptor.intercept(event, headers));
        ApplicationHeaders.check(headers);
        return recording.add(new RecordedEvent(event, headers, due));
    }

    @Override
    public boolean cancel(UUID id) {
        requireTransaction("cancel a scheduled event");
        RecordedEvent event = recording.visible().get(id);
        Instant due = event == null ? null : event.due();
        if (due == null || !due.isAfter(Instant.now())) {
            return false;
        }
        recording.cancel(id);
        return true;
    }

    @Override
    public <T> boolean startSaga(SagaDefinition<T> saga, T data) {
        requireTransaction("start saga " + saga.name());
        requireDeclared(saga);
        return sagas.start(saga, data);
    }

    @Override
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason) {
        requireTransaction("cancel saga " + saga.name());
        requireDeclared(saga);
        return sagas.cancel(saga, key, reason);
    }

    private synchronized void requireDeclared(SagaDefinition<?> saga) {
        if (!declaredSagas.computeIfAbsent(
                saga.name(), name -> hasSaga(started().builder(), saga))) {
            throw Backend.unknown(saga);
        }
    }

    /** A customizer can add sagas too, and the builder shows that only by refusing a second one with the same name. */
    private static boolean hasSaga(WarrenBuilder builder, SagaDefinition<?> saga) {
        try {
            builder.saga(saga);
            return false;
        } catch (IllegalArgumentException sameName) {
            return true;
        }
    }

    synchronized List<String> checkSagas(DataSource database) throws SQLException {
        return started().builder().database(database).checkSagas();
    }

    private void requireTransaction(String task) {
        if (transactions != null) {
            transactions.join(task, connection -> connection);
        }
    }

    private Started started() {
        Started current = started;
        if (current == null) {
            throw Backend.notStarted();
        }
        return current;
    }

    @Override
    public Warren warren() {
        throw new IllegalStateException(
                "Warren is not running, because warren.enabled is false. Use WarrenTester to check and deliver events");
    }
}
