package dev.warren.spring;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.starter.AbstractRecordingBackend;
import dev.warren.internal.starter.DisabledService;
import dev.warren.internal.starter.TemplateBackend;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.function.SingletonSupplier;

/** Records the events and sagas of a test slice, or of an application without Warren. Thread-safe. */
final class RecordingBackend extends AbstractRecordingBackend implements Backend {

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
        super(new Recording());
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

    private Application application() {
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

    @Override
    protected List<ListenerDeclaration> listeners() {
        return application().listeners();
    }

    @Override
    protected void inListenerTransaction(Runnable call) {
        application().transactions().executeWithoutResult(status -> {
            call.run();
            status.flush();
        });
    }

    /** A slice does not know how to convert an event, and passes it on. */
    @Override
    protected DisabledService.Received transmit(Object event) {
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
    public void publishInCurrentOrNext(Object event) {
        Runnable publish = () -> publish(event, Map.of());
        transactions.obtain().ifPresentOrElse(it -> it.inCurrentOrNew(publish), publish);
    }

    @Override
    protected void requireWritable(Object event) {
        PublishedTypes types = published;
        if (types != null) {
            types.requireWritable(event);
        }
    }

    @Override
    protected boolean hasSaga(String name) {
        DisabledService described = service;
        return described == null || described.hasSaga(name);
    }

    @Override
    protected <T> List<T> beans(Class<T> type) {
        return application().all(type);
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

    @Override
    protected void requireReady(String task) {
        transactions.obtain().ifPresent(it -> it.requireCurrent(task));
        if (!started) {
            throw TemplateBackend.notStarted();
        }
    }

    @Override
    public Warren warren() {
        throw new IllegalStateException(("Warren is not running, because %s. Use WarrenTester to check and deliver"
                        + " events, or use a @SpringBootTest with Warren enabled")
                .formatted(isSlice ? "this is a test slice" : "warren.enabled is false"));
    }
}
