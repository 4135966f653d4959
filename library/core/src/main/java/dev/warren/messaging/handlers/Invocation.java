package dev.warren.messaging.handlers;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.consume.SagaOrigin;
import dev.warren.messaging.database.Schema;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.outbox.Cause;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.Connection;
import java.util.List;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** One call of a handler for one event. */
@API(status = INTERNAL)
public final class Invocation implements Cause {

    private final Task task;
    private final @Nullable Connection transaction;
    private final List<Message> published;

    /** @param published collects what the handler stores in the outbox; thread-safe */
    Invocation(Task task, @Nullable Connection transaction, List<Message> published) {
        this.task = task;
        this.transaction = transaction == null ? null : Schema.unwrap(transaction);
        this.published = published;
    }

    public Object event() {
        return task.event().event();
    }

    @Override
    public UUID messageId() {
        return task.event().id();
    }

    @Override
    @ApiStatus.Internal
    public Delivery delivery() {
        return task.delivery();
    }

    @ApiStatus.Internal
    public SagaOrigin origin() {
        return SagaOrigin.of(task.incoming());
    }

    public MessageMetadata message() {
        return task.metadata();
    }

    @Override
    public SpanContext trace() {
        return task.span().getSpanContext();
    }

    /** Null for a non-transactional handler. */
    @Override
    public @Nullable Connection transaction() {
        return transaction;
    }

    /** Notes a message that was stored in {@link #transaction}. It is relayed after the commit if its row exists then. */
    @Override
    public void stored(Message message) {
        published.add(message);
    }
}
