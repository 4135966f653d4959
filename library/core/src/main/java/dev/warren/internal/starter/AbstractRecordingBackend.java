package dev.warren.internal.starter;

import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.saga.SagaDefinition;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Records events and sagas instead of sending them, and refuses what the outbox would refuse. Thread-safe. */
public abstract class AbstractRecordingBackend implements TemplateBackend {

    public final RecordedEvents events;
    public final RecordedSagas sagas;

    protected AbstractRecordingBackend(TransactionalTable.Framework<?> transactions) {
        events = new RecordedEvents(transactions);
        sagas = new RecordedSagas(transactions);
    }

    /** Throws unless Warren has started, and the caller has the transaction that the outbox would need. */
    protected abstract void requireReady(String task);

    /** Throws if the application does not publish the event, or it cannot be written as JSON. */
    protected abstract void requireWritable(Object event);

    protected abstract boolean hasSaga(String name);

    /** Returns the beans of a type, in their order. */
    protected abstract <T> Collection<T> beans(Class<T> type);

    protected abstract List<ListenerDeclaration> listeners();

    /** Converts an event to JSON and back. */
    protected abstract DisabledService.Received transmit(Object event);

    /** Runs the call of a transactional listener in the caller's transaction, or else in a new one. */
    protected abstract void inListenerTransaction(Runnable call);

    @Override
    public void publish(Object event, Map<String, String> headers) {
        add(event, headers, null);
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) {
        return add(event, headers, due);
    }

    private UUID add(Object event, Map<String, String> headers, @Nullable Instant due) {
        requireReady("publish " + event.getClass().getSimpleName());
        requireWritable(event);
        return events.add(new RecordedEvents.Entry(event, headers, due), beans(PublishInterceptor.class));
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
        return sagas.start(saga, data, beans(PublishInterceptor.class));
    }

    @Override
    public boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason, boolean preventsStart) {
        requireReady("cancel saga " + saga.name());
        requireDeclared(saga);
        return sagas.cancel(saga, key, reason, preventsStart);
    }

    private void requireDeclared(SagaDefinition<?> saga) {
        if (!hasSaga(saga.name())) {
            throw TemplateBackend.unknown(saga);
        }
    }

    /**
     * Makes the first attempt at a message, on the caller's thread.
     *
     * @param queue null if the caller has named none
     */
    public void deliver(@Nullable String queue, Object event, Map<String, String> headers) {
        var received = transmit(event);
        Class<?> type = received.event().getClass();
        var listeners = ListenerDeclaration.receiving(listeners(), type, queue);
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException(
                    "This context has no @WarrenListener for %s. In a Spring test slice, add its class with @Import"
                            .formatted(type.getName()));
        }
        ApplicationHeaders.check(headers);
        var message = new MessageMetadata(UUID.randomUUID(), received.type(), Instant.now(), 1, null, headers);
        for (ListenerDeclaration listener : listeners) {
            // As with a broker, no listener sees what another one changed in the event.
            Object copy = transmit(event).event();
            ConsumeInterceptor.Next call = () -> listener.call(copy, () -> message);
            boolean isTransactional = listener.options().transactional();
            unchecked(
                    intercepted(message, isTransactional ? () -> inListenerTransaction(() -> unchecked(call)) : call));
        }
    }

    private ConsumeInterceptor.Next intercepted(MessageMetadata message, ConsumeInterceptor.Next listener) {
        ConsumeInterceptor.Next chain = listener;
        for (var interceptor : List.copyOf(beans(ConsumeInterceptor.class)).reversed()) {
            ConsumeInterceptor.Next next = chain;
            chain = () -> interceptor.intercept(message, next);
        }
        return chain;
    }

    private static void unchecked(ConsumeInterceptor.Next call) {
        try {
            call.proceed();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new UndeclaredThrowableException(e);
        }
    }

    public void clear() {
        events.clear();
        sagas.clear();
    }
}
