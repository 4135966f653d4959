package dev.warren.spring;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.spi.DisabledService;
import dev.warren.internal.spi.RecordedEvents;
import dev.warren.internal.spi.RecordedSagas;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.function.SingletonSupplier;

/** Records events instead of sending them, and refuses what the outbox would refuse. Thread-safe. */
final class RecordingBackend implements Backend {

    final RecordedEvents events = new RecordedEvents(Recording::newTable);
    final RecordedSagas sagas = new RecordedSagas(Recording::newTable);
    private final SingletonSupplier<Application> application;

    /**
     * Empty in a context without a database, where {@code @Transactional} has no effect. It is looked up when needed,
     * because JPA's transaction manager depends on entity listeners that may publish.
     */
    private final SingletonSupplier<Optional<ApplicationTransactions>> transactions;

    private final boolean isSlice;
    private volatile boolean started;
    private volatile @Nullable DisabledService service;
    private volatile @Nullable PublishedTypes published;

    /** @param isSlice whether the context lacks the listeners and customizers that determine what may be published */
    RecordingBackend(ConfigurableListableBeanFactory beans, Environment environment, boolean isSlice) {
        transactions = SingletonSupplier.of(() -> findTransactions(beans));
        application = SingletonSupplier.of(() -> new Application(
                beans,
                environment,
                transactions
                        .obtain()
                        .map(ApplicationTransactions::required)
                        .orElseGet(TransactionOperations::withoutTransaction)));
        this.isSlice = isSlice;
    }

    private static Optional<ApplicationTransactions> findTransactions(ConfigurableListableBeanFactory beans) {
        DataSource database = beans.getBeanProvider(DataSource.class).getIfUnique();
        var manager = beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
        return database == null || manager == null
                ? Optional.empty()
                : Optional.of(new ApplicationTransactions(beans, database, manager));
    }

    Application application() {
        return application.obtain();
    }

    @Override
    public void start() {
        if (!started && !isSlice) {
            var described = new DisabledService(application().describe("application"));
            published = new PublishedTypes(described.contract());
            service = described;
        }
        started = true;
    }

    @Override
    public void stop() {
        // Nothing runs in the background.
    }

    /** Converts an event to JSON and back. A slice does not know how, and passes it on. */
    DisabledService.Received transmit(Object event) {
        DisabledService described = service;
        return described != null && described.declares(event)
                ? described.transmit(event)
                : new DisabledService.Received(ListenerMethod.nameOf(event.getClass()), event);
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
    public void publishInCurrentOrNext(Object event) {
        Runnable publish = () -> publish(event, Map.of());
        transactions.obtain().ifPresentOrElse(it -> it.inCurrentOrNew(publish), publish);
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return add(event, headers, due);
    }

    private UUID add(Object event, Map<String, String> headers, @Nullable Instant due) {
        requireReady("publish " + event.getClass().getSimpleName());
        PublishedTypes types = published;
        if (types != null) {
            types.requireWritable(event);
        }
        return events.add(
                new RecordedEvents.Entry(event, headers, due), application().all(PublishInterceptor.class));
    }

    @Override
    public boolean cancel(UUID id) {
        requireReady("cancel a scheduled event");
        return events.cancel(id);
    }

    @Override
    public <T> boolean startSaga(SagaDefinition<T> saga, T data) {
        requireReady("start saga " + saga.name());
        requireDeclared(saga);
        return sagas.start(saga, data);
    }

    @Override
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason, boolean preventsStart) {
        requireReady("cancel saga " + saga.name());
        requireDeclared(saga);
        return sagas.cancel(saga, key, reason, preventsStart);
    }

    private void requireDeclared(SagaDefinition<?> saga) {
        DisabledService described = service;
        if (described != null && !described.hasSaga(saga)) {
            throw Backend.unknown(saga);
        }
    }

    List<String> checkSagas(DataSource database) throws SQLException {
        DisabledService described = service;
        if (described == null) {
            throw new IllegalStateException("Sagas can be checked only in the complete application, after it has"
                    + " started. Use a @SpringBootTest with warren.enabled=false, not a test slice");
        }
        return described.checkSagas(database);
    }

    WarrenBuilder deployedTo(WarrenCustomizer target) {
        if (isSlice) {
            throw new IllegalStateException("A deployment can be checked only in the complete application."
                    + " Use a @SpringBootTest with warren.enabled=false, not a test slice");
        }
        // A new builder, because delivering events in a test changes the other one.
        var builder = application().describe("");
        target.customize(builder);
        return builder;
    }

    private void requireReady(String task) {
        transactions.obtain().ifPresent(it -> it.requireCurrent(task));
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
