package dev.warren.internal.handlers;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.publish.Causation;
import dev.warren.messaging.MessageMetadata;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.Connection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One call of a handler for one event. */
public final class Invocation implements Causation {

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
    public Delivery delivery() {
        return task.delivery();
    }

    public SagaOrigin origin() {
        return SagaOrigin.of(task.incoming());
    }

    public MessageMetadata message() {
        return task.incoming().metadata();
    }

    @Override
    public SpanContext trace() {
        return task.incoming().span().getSpanContext();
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
