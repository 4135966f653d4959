package dev.warren.micronaut;

import dev.warren.WarrenBuilder;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.recovery.QueueReport;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaReport;
import io.micronaut.context.BeanContext;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/**
 * Shows what the application published, and delivers events to its listeners, without a broker or PostgreSQL. The bean
 * exists if {@code warren.enabled} is false. Thread-safe.
 *
 * <p>An event counts as published once its transaction has committed. The thread of an open transaction, such as that
 * of a {@code @MicronautTest}, also sees that transaction's events unless it is marked for rollback. The
 * recording holds the latest 10,000 events, and {@code @MicronautTest} clears it before each test method.
 *
 * {@snippet :
 * orders.place("book");
 * assertThat(warren.published(OrderPlaced.class)).extracting(OrderPlaced::item).containsExactly("book");
 * }
 *
 * <p>Like the real template, the recording one refuses an event that the application does not publish or cannot write
 * as JSON, a reserved header, and a call without a transaction. Without a {@code DataSource} or a transaction manager,
 * it needs no transaction. A rollback to a savepoint removes nothing from the recording.
 *
 * @since 0.1.0
 */
@Singleton
@Requires(property = Backend.ENABLED, value = "false")
public final class WarrenTester {

    private final RecordingBackend backend;
    private final BeanContext beans;

    WarrenTester(RecordingBackend backend, BeanContext beans) {
        this.backend = backend;
        this.beans = beans;
    }

    /** Returns the published events, oldest first. Scheduled events are only in {@link #recorded}. */
    public List<Object> published() {
        return published(Object.class);
    }

    /** Like {@link #published()}, for the events of one class or interface. */
    public <E> List<E> published(Class<E> type) {
        return backend.events.published(type);
    }

    /** Returns the published and the scheduled events with their headers, oldest first, without cancelled ones. */
    public List<RecordedEvent> recorded() {
        return backend.events.all().stream()
                .map(it -> new RecordedEvent(it.event(), it.headers(), it.due()))
                .toList();
    }

    /** Returns the data of the instances that the application started, oldest first. Their steps do not run. */
    public <T> List<T> started(SagaDefinition<T> saga) {
        return backend.sagas.started(saga);
    }

    /** Returns the reasons for which the application cancelled instances, by the text of their keys. */
    public Map<String, String> cancelled(SagaDefinition<?> saga) {
        return backend.sagas.cancelled(saga);
    }

    /**
     * Checks that the application's sagas can continue the instances in a database, for use before a deployment. It
     * reads every active instance once and changes nothing; see {@link dev.warren.WarrenBuilder#checkSagas}.
     *
     * @param database the database to deploy to, which need not be the one that this context uses
     * @return why the start would be refused, each reason with its number of instances; empty if it would not
     */
    public List<String> checkSagas(DataSource database) throws SQLException {
        return backend.started().checkSagas(database);
    }

    /**
     * Checks the application against the database and the broker to deploy to, and changes nothing there. See
     * {@link dev.warren.WarrenBuilder#check} for what it checks, how long it blocks and what it returns.
     *
     * @param target sets the database and the broker on a new builder, to which the application's listeners, sagas,
     *     properties and customizers have been applied
     */
    public List<String> check(WarrenCustomizer target) throws InterruptedException {
        return deployedTo(target).check();
    }

    /**
     * Reports which queues may be purged during a restore. See {@link dev.warren.WarrenBuilder#inspectQueues}.
     *
     * @param target sets the broker, as for {@link #check}
     */
    public List<QueueReport> inspectQueues(WarrenCustomizer target) throws IOException, InterruptedException {
        return deployedTo(target).inspectQueues();
    }

    /**
     * Lists the saga instances whose commands a restore has undone. See {@link dev.warren.WarrenBuilder#inspectSagas}.
     *
     * @param target sets the database and the broker, as for {@link #check}
     */
    public List<SagaReport> inspectSagas(WarrenCustomizer target, Instant snapshot)
            throws IOException, SQLException, InterruptedException {
        return deployedTo(target).inspectSagas(snapshot);
    }

    private WarrenBuilder deployedTo(WarrenCustomizer target) {
        var builder = beans.getBean(WarrenStartup.class).describe(/* needsName= */ true, /* connects= */ false);
        target.customize(builder);
        return builder;
    }

    /** Forgets the events and sagas that were recorded so far. */
    public void clear() {
        backend.clear();
    }

    /**
     * Calls each {@link WarrenListener} of an event on this thread, inside the {@link ConsumeInterceptor} beans, and
     * returns when all have finished. A transactional listener joins the current transaction or gets a new one. The
     * event is first converted to JSON and back. Events that the listeners publish are recorded but
     * not delivered.
     *
     * <p>If a listener throws, its transaction is rolled back and this method throws the exception; a checked one is
     * wrapped in an {@link UndeclaredThrowableException}. There are no retries.
     *
     * <p>Sagas, and the handlers and interceptors that a {@link WarrenCustomizer} adds, are not called.
     *
     * @throws IllegalArgumentException if the context has no listener for the event, or the event cannot be converted
     */
    public void deliver(Object event) {
        deliver(event, Map.of());
    }

    /** Like {@link #deliver(Object)}, with the headers that {@link MessageMetadata#headers()} returns. */
    public void deliver(Object event, Map<String, String> headers) {
        backend.deliver(null, event, headers);
    }

    /**
     * Like {@link #deliver(Object, Map)}, for only the listener that has this queue in {@link WarrenListener#queues}. It is
     * required if the listeners of a class have different queues; {@code ""} selects those that have none.
     */
    public void deliverFrom(String queue, Object event, Map<String, String> headers) {
        backend.deliver(queue, event, headers);
    }
}
