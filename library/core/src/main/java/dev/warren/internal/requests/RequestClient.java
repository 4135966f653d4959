package dev.warren.internal.requests;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ExclusiveQueue;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.QueueReader.Upkeep;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.events.Traces;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.requests.RequestMessages.Refusal;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Formats.UnreadableBodyException;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.messaging.requests.Requests;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Implements {@link Requests} with an exclusive reply queue. Thread-safe. */
public final class RequestClient implements Requests, AutoCloseable {

    private final ReconnectingConnection link;
    private final Formats formats;
    private final PendingRequests outstanding;
    private final Tracing tracing;
    private final ExclusiveQueue replyQueue =
            new ExclusiveQueue("Sending requests", Definitions.REPLIES, name -> name, Map.of());
    private final QueueReader replies;
    private final CompletableFuture<String> firstAttempt = new CompletableFuture<>();
    private volatile MeterRegistry meters = new CompositeMeterRegistry();
    private volatile boolean stopped;
    private volatile @Nullable Line line;

    /** Where requests are asked and answered, for as long as a connection lives. */
    private record Line(Channel channel, String queue, ReentrantLock publishing) {}

    public RequestClient(
            String service, ReconnectingConnection link, Formats formats, RequestSettings settings, Tracing tracing) {
        this.link = link;
        this.formats = formats;
        this.outstanding = new PendingRequests(settings.outstanding());
        this.tracing = tracing;
        this.replies =
                new QueueReader(link, RequestMessages.REPLIES_PREFIX + service, 0, new Replies(), outstanding::settle);
    }

    /** Replies need no acknowledgement, so they may come on the publishing connection: that it is blocked stops no reply. */
    private final class Replies implements Upkeep {

        /** It has an unguessable name, because any client that knows the name could read the replies. */
        @Override
        public String queue(String name, Channel channel) throws IOException {
            channel.addReturnListener(returned -> outstanding.fail(
                    returned.getProperties().getCorrelationId(),
                    Reason.NOBODY_ANSWERS,
                    ("no queue is bound to exchange %s for %s. Check the request name and start the service "
                                    + "that handles it; if the broker's queues are imported, import the current definitions")
                            .formatted(returned.getExchange(), returned.getRoutingKey())));
            return replyQueue.declare(name, channel);
        }

        @Override
        public void consuming(Channel channel, String queue) {
            line = new Line(channel, queue, new ReentrantLock());
            firstAttempt.complete("consuming");
        }

        @Override
        public void stopped(String why) {
            Line lost = line;
            line = null;
            outstanding.failAll(lost, "the reply can no longer be received: " + why);
            firstAttempt.complete(why);
        }
    }

    /** Starts consuming replies in the background. */
    public void start() {
        replies.start();
    }

    /** Blocks until the first attempt to consume replies has succeeded or failed, or the timeout expires. */
    public void awaitFirstAttempt(Duration timeout) throws InterruptedException {
        Waits.happens(firstAttempt, timeout);
    }

    @Override
    public <Q, A> CompletableFuture<A> ask(Request<Q, A> request, Q question, Duration deadline, Format format) {
        var timing = Timer.start();
        Span span = tracing.asking(request.name(), Traces.current());
        CompletableFuture<A> answer = send(request, question, deadline, format, span.getSpanContext());
        answer.whenComplete((it, failure) -> {
            timing.stop(timer(request.name(), failure));
            Tracing.end(span, failure == null ? null : outcome(failure));
        });
        return answer;
    }

    private <Q, A> CompletableFuture<A> send(
            Request<Q, A> request, Q question, Duration deadline, Format format, SpanContext trace) {
        Line open = line;
        if (open == null || link.isBlocked() || stopped) {
            return CompletableFuture.failedFuture(new RequestException(
                    Reason.BROKER_AWAY, "%s was not sent: %s".formatted(request.name(), brokerProblem())));
        }
        String id = UUID.randomUUID().toString();
        byte[] body;
        try {
            body = formats.write(format, request.name() + ".question", question);
        } catch (RequestException unsupported) {
            return CompletableFuture.failedFuture(unsupported);
        }
        var properties = RequestMessages.question(id, request.name(), open.queue(), format, deadline, trace);
        var answer = outstanding.await(id, request.name(), deadline, open, reply -> read(request, reply));
        // Another thread, because a socket may block where the deadline must not.
        Thread.startVirtualThread(() -> publish(open, properties, body, answer));
        return answer;
    }

    /** Types are the requests of our own code, so there are few. */
    private Timer timer(String type, @Nullable Throwable failure) {
        return Timer.builder("warren.requests")
                .description("Duration of requests to other services, from sending until the reply, failure or timeout")
                .tags("type", type, "outcome", outcome(failure))
                .register(meters);
    }

    private static String outcome(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> "answered";
            case RequestException known -> known.reason().name().toLowerCase(Locale.ROOT);
            case CancellationException forgotten -> "cancelled";
            default -> "failed";
        };
    }

    private String brokerProblem() {
        String trouble = link.problem();
        return trouble == null
                ? problem().orElse("the broker is blocking publishers, or the reply queue is not ready yet")
                : trouble;
    }

    private void publish(Line open, BasicProperties properties, byte[] body, CompletableFuture<?> answer) {
        if (answer.isDone()) {
            return;
        }
        // Blocks while the connection's socket does.
        open.publishing().lock();
        try {
            open.channel().basicPublish(Definitions.REQUESTS, properties.getType(), true, properties, body);
        } catch (IOException | ShutdownSignalException e) {
            outstanding.fail(
                    properties.getCorrelationId(),
                    Reason.BROKER_AWAY,
                    "the request could not be published: " + Failures.describe(e));
        } finally {
            open.publishing().unlock();
        }
    }

    private <A> A read(Request<?, A> request, Delivery reply) {
        BasicProperties properties = reply.properties();
        try {
            if (!RequestMessages.isAnswer(properties)) {
                Reason reason = RequestMessages.reason(properties)
                        .orElseThrow(() -> unreadable(request, "has a missing or unknown status header"));
                throw new RequestException(
                        reason,
                        formats.read(Format.JSON, reply.body(), Refusal.class).detail());
            }
            Format format = Format.of(properties.getContentType())
                    .orElseThrow(() ->
                            unreadable(request, "has the unsupported content type " + properties.getContentType()));
            return formats.read(format, request.name() + ".answer", reply.body(), request.answer());
        } catch (UnreadableBodyException e) {
            String cause = "is null".equals(e.getMessage())
                    ? ", because its handler returned null. To answer that nothing was found, the handler must throw a"
                            + " RequestException with the reason NOT_FOUND"
                    : "";
            throw unreadable(request, e.getMessage() + cause);
        }
    }

    private static RequestException unreadable(Request<?, ?> request, String problem) {
        return new RequestException(Reason.UNREADABLE_ANSWER, "the reply to %s %s".formatted(request.name(), problem));
    }

    @Override
    public boolean isOpen() {
        return line != null;
    }

    /** Returns why the broker refuses the reply queue, or empty if it does not. */
    public Optional<String> problem() {
        return replyQueue.problem();
    }

    /** Registers the {@code warren.requests} metrics. */
    public void measure(MeterRegistry meters) {
        this.meters = meters;
        Gauge.builder("warren.requests.outstanding", outstanding, PendingRequests::count)
                .description("Requests that are waiting for a reply")
                .register(meters);
        FunctionCounter.builder("warren.requests.late", outstanding, PendingRequests::late)
                .description("Replies that arrived after the caller had stopped waiting")
                .register(meters);
    }

    /** Fails all requests that are waiting for a reply. Later requests fail immediately. */
    @Override
    public void close() {
        stopped = true;
        replies.stop();
        replyQueue.close();
        outstanding.failAll(line, "this service is stopping");
    }
}
