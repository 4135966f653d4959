package dev.warren.micronaut;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.starter.AbstractRecordingBackend;
import dev.warren.internal.starter.DisabledService;
import dev.warren.internal.starter.TemplateBackend;
import io.micronaut.context.BeanContext;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Records the events and sagas of an application without Warren. Thread-safe. */
@Singleton
@Requires(property = Backend.ENABLED, value = "false")
final class RecordingBackend extends AbstractRecordingBackend implements Backend {

    /** Null in a context without a database. */
    private final @Nullable ManagedTransactions transactions;

    private final BeanContext beans;
    private volatile @Nullable DisabledService started;

    @Inject
    RecordingBackend(BeanContext beans) {
        this(beans, beans.containsBean(DataSource.class) ? beans.getBean(ManagedTransactions.class) : null);
    }

    private RecordingBackend(BeanContext beans, @Nullable ManagedTransactions transactions) {
        super(new Recording(() -> transactions == null ? Optional.empty() : transactions.status()));
        this.beans = beans;
        this.transactions = transactions;
    }

    @Override
    public void start(WarrenBuilder service) {
        started = new DisabledService(service);
    }

    @Override
    public void awaitStart() {
        // No listener or effect runs in the background.
    }

    @Override
    protected void requireWritable(Object event) {
        var contract = started().contract();
        var unused = contract.write(contract.type(event), event);
    }

    @Override
    protected boolean hasSaga(String name) {
        return started().hasSaga(name);
    }

    @Override
    protected <T> Collection<T> beans(Class<T> type) {
        return beans.getBeansOfType(type);
    }

    @Override
    protected void requireReady(String task) {
        if (transactions != null) {
            transactions.join(task, connection -> connection);
        }
    }

    @Override
    protected List<ListenerDeclaration> listeners() {
        return beans.getBean(ListenerMethods.class).all();
    }

    @Override
    protected DisabledService.Received transmit(Object event) {
        return started().transmit(event);
    }

    @Override
    protected void inListenerTransaction(Runnable call) {
        if (transactions == null) {
            call.run();
        } else {
            transactions.handle(transaction -> {
                call.run();
                return transaction;
            });
        }
    }

    DisabledService started() {
        DisabledService current = started;
        if (current == null) {
            throw TemplateBackend.notStarted();
        }
        return current;
    }

    @Override
    public Warren warren() {
        throw new IllegalStateException(
                "Warren is not running, because warren.enabled is false. Use WarrenTester to check and deliver events");
    }
}
