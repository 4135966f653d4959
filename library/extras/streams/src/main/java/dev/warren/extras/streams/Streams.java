package dev.warren.extras.streams;

import static org.apiguardian.api.API.Status.STABLE;

import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.extras.streams.Conversation.Kind;
import dev.warren.extras.streams.StreamType.End;
import dev.warren.messaging.broker.Connections;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.broker.Listener;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Handler;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.messaging.requests.RequestSettings;
import dev.warren.messaging.requests.Requests;
import dev.warren.messaging.topology.Definitions;
import dev.warren.messaging.tracing.Tracing;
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
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and answers streams, all on one connection of their own. An ordinary request opens one, so any instance may take it; from then on the two
 * sides send to each other's queue for replies. Thread-safe.
 */
@API(status = STABLE)
public final class Streams implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Streams.class);
    private static final int MOST = 1_000;

    /** The service's side of a stream, on a virtual thread of its own. When it returns the stream is finished. */
    @FunctionalInterface
    public interface StreamHandler<Q, A> {

        /** @throws Exception of a {@link RequestException} the caller reads reason and text; anything else is logged here */
        void answer(Conversation<Q, A> caller) throws Exception;
    }

    private record Line(Channel channel, String queue) {}

    private final Link link;
    private final Formats formats;
    private final Requests requests;
    private final Listener listener;
    private final Map<String, Conversation<?, ?>> open = new ConcurrentHashMap<>();
    private final ReentrantLock publishing = new ReentrantLock();
    private volatile @Nullable Line line;

    /** Connects in the background, and again whenever the connection is lost. */
    public Streams(String service, ConnectionFactory broker) {
        this(
                service,
                name -> {
                    var own = broker.clone();
                    own.setAutomaticRecoveryEnabled(false);
                    return Connections.open(own, name);
                },
                new Formats(new JavaTimeModule()),
                Tracing.none());
    }

    /** The same for a cluster, for types that Jackson has to be taught, or with spans of its own. */
    public Streams(String service, Link.Opener broker, Formats formats, Tracing tracing) {
        this.formats = formats;
        link = new Link(service + " streams", broker);
        requests = new Requests(service, link, formats, new RequestSettings(MOST, 1), tracing);
        listener = new Listener(link, "replies." + service, 0, new OwnQueue(), this::take);
        link.start();
        requests.start();
        listener.start();
    }

    /** Whether streams can be opened now. */
    public boolean isConnected() {
        return line != null && requests.isOpen();
    }

    /** How many are open, of 1,000 at most. */
    public int count() {
        return open.size();
    }

    /**
     * Blocks until an instance has taken the stream, which the caller has to close.
     *
     * @param patience for that, and for each part
     * @throws RequestException as a request does
     */
    public <Q, A> Conversation<A, Q> open(StreamType<Q, A> type, Duration patience, Format format)
            throws InterruptedException {
        End own = end(format);
        Conversation<A, Q> stream = begin(own, type.answer(), patience);
        try {
            stream.connect(requests.ask(type.request(), own, patience).get());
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
     * What answers {@link StreamType#request()}.
     *
     * @param patience for each part
     */
    public <Q, A> Handler<End, End> handler(StreamType<Q, A> type, Duration patience, StreamHandler<Q, A> handler) {
        return caller -> {
            End own = end(caller.format());
            Conversation<Q, A> stream = begin(own, type.question(), patience);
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
            log.debug("{} ends: {}", type, e.getMessage());
        } catch (RequestException e) {
            stream.refuse(e);
        } catch (Exception e) {
            log.warn("{} could not be answered", type, e);
            stream.refuse(new RequestException(Reason.FAILED, type + " could not be answered"));
        } finally {
            stream.close();
        }
    }

    private End end(Format format) {
        Line now = line;
        if (now == null) {
            throw new RequestException(
                    Reason.BROKER_AWAY,
                    "no stream can be opened: " + Objects.requireNonNullElse(link.trouble(), "not consuming yet"));
        }
        return new End(now.queue(), UUID.randomUUID().toString(), Conversation.WINDOW, format.mediaType());
    }

    private <I, O> Conversation<I, O> begin(End own, Class<I> type, Duration patience) {
        if (open.size() >= MOST) {
            throw new RequestException(Reason.TOO_MANY, "%s streams are open already: close some".formatted(MOST));
        }
        var stream = new Conversation<I, O>(type, formats, patience, this::send, () -> open.remove(own.id()));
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
                throw new IOException("the broker takes no messages");
            }
            now.channel().basicPublish(Definitions.REPLIES, to.queue(), kind == Kind.PART, properties, body);
        } catch (IOException | ShutdownSignalException e) {
            fail(it -> it.isWith(to.id()), Reason.BROKER_AWAY, Failures.inWords(e));
        } finally {
            publishing.unlock();
        }
    }

    private void fail(Predicate<Conversation<?, ?>> which, Reason reason, String why) {
        open.values().stream().filter(which).forEach(it -> it.fail(new RequestException(reason, why)));
    }

    private final class OwnQueue implements Listener.Upkeep {

        @Override
        public String queue(String name, Channel channel) throws IOException {
            channel.addReturnListener(part -> fail(
                    it -> it.isWith(part.getProperties().getCorrelationId()),
                    Reason.NOBODY_ANSWERS,
                    "the other side is gone"));
            String queue = channel.queueDeclare(name + "." + UUID.randomUUID(), false, true, true, Map.of())
                    .getQueue();
            channel.queueBind(queue, Definitions.REPLIES, queue);
            return queue;
        }

        @Override
        public void hears(Channel channel, String queue) {
            line = new Line(channel, queue);
        }

        @Override
        public void isDeaf(String why) {
            line = null;
            fail(any -> true, Reason.BROKER_AWAY, why);
        }
    }

    /** Cancels all streams. */
    @Override
    public void close() {
        open.values().forEach(Conversation::close);
        requests.close();
        listener.stop();
        link.close();
    }
}
