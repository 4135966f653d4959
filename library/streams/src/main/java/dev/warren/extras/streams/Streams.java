package dev.warren.extras.streams;

import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.extras.streams.Conversation.Kind;
import dev.warren.extras.streams.StreamType.End;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.requests.RequestClient;
import dev.warren.internal.requests.RequestSettings;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Handler;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import io.opentelemetry.context.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and serves streams: requests in which both sides send a sequence of parts. A normal request opens a stream, so
 * any instance of the service can accept it. After that, each side sends directly to the other's reply queue.
 *
 * <p>All streams share one dedicated broker connection. If that connection is lost, every open stream fails and the
 * caller must open a new one. At most 1,000 streams can be open at a time. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Streams implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Streams.class);
    private static final int MOST = 1_000;

    /**
     * Serves one stream. Each call runs on a new virtual thread, and the stream is finished and closed when it returns.
     */
    @FunctionalInterface
    public interface StreamHandler<Q, A> {

        /**
         * Receives parts from the caller and sends parts to it. May block.
         *
         * @throws Exception to fail the stream. The caller receives the reason and detail of a
         *     {@link RequestException}. Other failures are logged and reach the caller as {@code FAILED}.
         */
        void answer(Conversation<Q, A> caller) throws Exception;
    }

    private record Line(Channel channel, String queue) {}

    private final ReconnectingConnection link;
    private final Formats formats;
    private final RequestClient requests;
    private final QueueReader listener;
    private final Map<String, Conversation<?, ?>> open = new ConcurrentHashMap<>();
    private final ReentrantLock publishing = new ReentrantLock();
    private volatile @Nullable Line line;

    /**
     * Connects to the broker in the background and reconnects whenever the connection is lost. Does not block.
     *
     * @param service the name of this service, used in the names of the connection and the reply queue
     */
    public Streams(String service, ConnectionFactory broker) {
        this(service, broker, new Formats(new JavaTimeModule()));
    }

    /** Like the other constructor, for parts that need a Jackson module of the application. */
    public Streams(String service, ConnectionFactory broker, Formats formats) {
        this.formats = formats;
        link = new ReconnectingConnection(service + " streams", name -> {
            var own = broker.clone();
            own.setAutomaticRecoveryEnabled(false);
            return Connections.open(own, name);
        });
        requests = new RequestClient(service, link, formats, new RequestSettings(MOST, 1), Tracing.none());
        listener = new QueueReader(link, "replies." + service, 0, new OwnQueue(), this::take);
        link.start();
        requests.start();
        listener.start();
    }

    /** Returns whether the broker connection is ready, so that streams can be opened. */
    public boolean isConnected() {
        return line != null && requests.isOpen();
    }

    /** Returns the number of open streams. */
    public int count() {
        return open.size();
    }

    /**
     * Opens a stream, blocking until an instance of the service accepts it. The caller must close the returned stream.
     *
     * @param timeout the maximum wait for the stream to open, and later for each part to be sent or received
     * @param format the format in which this side receives parts: JSON or CBOR
     * @throws RequestException if no instance accepts the stream in time, the broker is unavailable, or 1,000 streams
     *     are already open. The caller can try again.
     */
    public <Q, A> Conversation<A, Q> open(StreamType<Q, A> type, Duration timeout, Format format)
            throws InterruptedException {
        End own = end(format);
        Conversation<A, Q> stream = begin(own, type.answer(), timeout);
        try {
            stream.connect(requests.ask(type.request(), own, timeout).get());
            return stream;
        } catch (ExecutionException e) {
            stream.close();
            throw (RequestException) Objects.requireNonNull(e.getCause());
        } catch (InterruptedException e) {
            stream.close();
            throw e;
        }
    }

    /**
     * Returns the request handler that serves a stream type. Register it for {@link StreamType#request()}.
     *
     * @param timeout the maximum wait for each part to be sent or received
     */
    public <Q, A> Handler<End, End> handler(StreamType<Q, A> type, Duration timeout, StreamHandler<Q, A> handler) {
        return caller -> {
            End own = end(caller.format());
            Conversation<Q, A> stream = begin(own, type.question(), timeout);
            stream.connect(caller);
            Thread.startVirtualThread(Context.current().wrap(() -> answer(type.name(), handler, stream)));
            return own;
        };
    }

    private static <Q, A> void answer(String type, StreamHandler<Q, A> handler, Conversation<Q, A> stream) {
        try {
            handler.answer(stream);
            stream.finish();
        } catch (CancellationException e) {
            log.debug("Stream {} was cancelled: {}", type, e.getMessage());
        } catch (RequestException e) {
            stream.refuse(e);
        } catch (Exception e) {
            log.warn("The handler of stream {} failed", type, e);
            stream.refuse(new RequestException(Reason.FAILED, "The handler of stream " + type + " failed"));
        } finally {
            stream.close();
        }
    }

    private End end(Format format) {
        Line now = line;
        if (now == null) {
            throw new RequestException(
                    Reason.BROKER_AWAY,
                    "Cannot open a stream because the broker connection is not ready: "
                            + Objects.requireNonNullElse(link.problem(), "the reply consumer has not started yet"));
        }
        return new End(now.queue(), UUID.randomUUID().toString(), Conversation.WINDOW, format.mediaType());
    }

    private <I, O> Conversation<I, O> begin(End own, Class<I> type, Duration timeout) {
        if (open.size() >= MOST) {
            throw new RequestException(
                    Reason.TOO_MANY,
                    "The limit of %s open streams is reached. Close streams that are no longer needed".formatted(MOST));
        }
        var stream = new Conversation<I, O>(type, formats, timeout, this::send, () -> open.remove(own.id()));
        open.put(own.id(), stream);
        return stream;
    }

    /** What comes for a stream that is closed was on its way already. */
    private void take(Delivery message) {
        var stream = open.get(String.valueOf(message.properties().getCorrelationId()));
        if (stream != null) {
            stream.take(message);
        }
    }

    private void send(End to, Kind kind, long count, byte[] body) {
        var properties = new BasicProperties.Builder()
                .correlationId(to.id())
                .type(kind.name())
                .contentType(kind == Kind.PROBLEM ? "application/problem+json" : to.accept())
                .headers(Map.of("count", count))
                .build();
        publishing.lock();
        try {
            Line now = line;
            if (now == null || link.isBlocked()) {
                throw new IOException("The broker is unavailable or is blocking publishers");
            }
            now.channel().basicPublish(Definitions.REPLIES, to.queue(), kind == Kind.PART, properties, body);
        } catch (IOException | ShutdownSignalException e) {
            fail(it -> it.isWith(to.id()), Reason.BROKER_AWAY, Failures.describe(e));
        } finally {
            publishing.unlock();
        }
    }

    private void fail(Predicate<Conversation<?, ?>> which, Reason reason, String why) {
        open.values().stream().filter(which).forEach(it -> it.fail(new RequestException(reason, why)));
    }

    private final class OwnQueue implements QueueReader.Upkeep {

        @Override
        public String queue(String name, Channel channel) throws IOException {
            channel.addReturnListener(part -> fail(
                    it -> it.isWith(part.getProperties().getCorrelationId()),
                    Reason.NOBODY_ANSWERS,
                    "The other side of the stream has disconnected"));
            String queue = channel.queueDeclare(name + "." + UUID.randomUUID(), false, true, true, Map.of())
                    .getQueue();
            channel.queueBind(queue, Definitions.REPLIES, queue);
            return queue;
        }

        @Override
        public void consuming(Channel channel, String queue) {
            line = new Line(channel, queue);
        }

        @Override
        public void stopped(String why) {
            line = null;
            fail(any -> true, Reason.BROKER_AWAY, why);
        }
    }

    /** Cancels all open streams and closes the broker connection. */
    @Override
    public void close() {
        open.values().forEach(Conversation::close);
        requests.close();
        listener.stop();
        link.close();
    }
}
