package dev.warren.spring;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.messaging.events.ApplicationHeaders;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionOperations;

/** Records events instead of sending them, and refuses what the outbox would refuse. Thread-safe. */
final class RecordingBackend implements Backend {

    private static final Logger log = LoggerFactory.getLogger(RecordingBackend.class);

    final Recording<RecordedEvent> recording = new Recording<>();
    final RecordedSagas sagas = new RecordedSagas();
    final Application application;

    /** Null in a context without a database, where {@code @Transactional} has no effect. */
    private final @Nullable ApplicationTransactions transactions;

    private final Map<String, Boolean> declaredSagas = new HashMap<>();
    private final boolean isSlice;
    private volatile boolean started;
    private volatile @Nullable WarrenBuilder service;
    private volatile @Nullable PublishedTypes published;

    /** @param isSlice whether the context lacks the listeners and customizers that determine what may be published */
    RecordingBackend(ConfigurableListableBeanFactory beans, Environment environment, boolean isSlice) {
        DataSource database = beans.getBeanProvider(DataSource.class).getIfUnique();
        var manager = beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
        transactions =
                database == null || manager == null ? null : new ApplicationTransactions(beans, database, manager);
        application = new Application(
                beans,
                environment,
                transactions == null ? TransactionOperations.withoutTransaction() : transactions.required());
        this.isSlice = isSlice;
    }

    @Override
    public void start() {
        if (!started && !isSlice) {
            log.warn("warren.enabled is false: events are recorded in memory, and none are sent or received");
            WarrenBuilder builder = application.describe("application", () -> {});
            // It reports inconsistent listeners, as a real start would.
            var unused = builder.participant();
            published = new PublishedTypes(builder.contract());
            service = builder;
        }
        started = true;
    }

    @Override
    public void stop() {
        // Nothing runs in the background.
    }

    /** An event as its listeners receive it. */
    record Received(String type, Object event) {}

    /** Converts an event to JSON and back, which also applies upcasts. A slice does not know how, and passes it on. */
    synchronized Received transmit(Object event) {
        WarrenBuilder builder = service;
        if (builder == null || !isDeclared(builder, event)) {
            return new Received(ListenerMethod.nameOf(event.getClass()), event);
        }
        // Only a publisher can write an event. This builder is never started, so declaring one more has no effect.
        var contract = builder.publishes(event.getClass()).contract();
        String type = contract.type().apply(event);
        return new Received(type, contract.read().apply(type, contract.write().apply(type, event)));
    }

    private static boolean isDeclared(WarrenBuilder builder, Object event) {
        var contract = builder.contract();
        try {
            var unused = contract.subject().apply(event);
            return true;
        } catch (IllegalArgumentException neitherPublishedNorConsumed) {
            return false;
        }
    }

    @Override
    public boolean publishes(Object event) {
        PublishedTypes types = published;
        return types == null ? started && event.getClass().isAnnotationPresent(Event.class) : types.include(event);
    }

    @Override
    public void publish(Object event, Map<String, String> headers) {
        add(event, headers, null);
    }

    @Override
    public void publishInAnyTransaction(Object event) {
        if (transactions == null) {
            publish(event, Map.of());
        } else {
            transactions.inCurrentOrNew(() -> publish(event, Map.of()));
        }
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return add(event, headers, due);
    }

    private UUID add(Object event, Map<String, String> given, @Nullable Instant due) {
        requireReady("publish " + event.getClass().getSimpleName());
        PublishedTypes types = published;
        if (types != null) {
            types.requireWritable(event);
        }
        var headers = new HashMap<>(given);
        application.all(PublishInterceptor.class).forEach(interceptor -> interceptor.intercept(event, headers));
        ApplicationHeaders.check(headers);
        return recording.add(new RecordedEvent(event, headers, due));
    }

    @Override
    public boolean cancel(UUID id) {
        requireReady("cancel a scheduled event");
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
        requireReady("start saga " + saga.name());
        requireDeclared(saga);
        return sagas.start(saga, data);
    }

    @Override
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason) {
        requireReady("cancel saga " + saga.name());
        requireDeclared(saga);
        return sagas.cancel(saga, key, reason);
    }

    private synchronized void requireDeclared(SagaDefinition<?> saga) {
        WarrenBuilder builder = service;
        if (builder != null && !declaredSagas.computeIfAbsent(saga.name(), name -> hasSaga(builder, saga))) {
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
        WarrenBuilder builder = service;
        if (builder == null) {
            throw new IllegalStateException("Sagas can be checked only in the complete application, after it has"
                    + " started. Use a @SpringBootTest with warren.enabled=false, not a test slice");
        }
        return builder.database(database).checkSagas();
    }

    private void requireReady(String task) {
        if (transactions != null) {
            transactions.requireCurrent(task);
        }
        if (!started) {
            throw Backend.notStarted();
        }
    }

    @Override
    public Warren warren() {
        throw new IllegalStateException(("Warren is not running, because %s. Use WarrenTester to check and deliver"
                        + " events, or use a @SpringBootTest with Warren enabled")
                .formatted(isSlice ? "this is a test slice" : "warren.enabled is false"));
    }
}
