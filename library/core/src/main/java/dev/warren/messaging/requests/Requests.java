package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.STABLE;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.broker.Listener;
import dev.warren.messaging.broker.Listener.Upkeep;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.events.Traces;
import dev.warren.messaging.requests.Formats.UnreadableBodyException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.messaging.requests.RequestMessages.Refusal;
import dev.warren.messaging.topology.Definitions;
import dev.warren.messaging.tracing.Tracing;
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
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Asks other services. Thread-safe; one channel and one consumer for the whole process, however many requests await an answer.
 *
 * <p>Nothing is stored and nothing repeated: a request lives until its deadline, and when the connection is lost, all that await an
 * answer fail at once, because their reply queue is gone with it.
 */
@API(status = STABLE)
public final class Requests implements AutoCloseable {

    private final Link link;
    private final Formats formats;
    private final Outstanding outstanding;
    private final Tracing tracing;
    private final CompositeMeterRegistry meters = new CompositeMeterRegistry();
    private final Listener replies;
    private volatile boolean stopped;
    private volatile @Nullable Line line;

    /** Where requests are asked and answered, for as long as a connection lives. */
    private record Line(Channel channel, String queue, ReentrantLock publishing) {}

    public Requests(String service, Link link, Formats formats, RequestSettings settings, Tracing tracing) {
        this.link = link;
        this.formats = formats;
        this.outstanding = new Outstanding(settings.outstanding());
        this.tracing = tracing;
        this.replies =
                new Listener(link, RequestMessages.REPLIES_PREFIX + service, 0, new Replies(), outstanding::settle);
    }

    /** Replies need no acknowledgement, so they may come on the publishing connection: that it is blocked stops no reply. */
    private final class Replies implements Upkeep {

        /** It has an unguessable name, since whoever knows its name could read along. */
        @Override
        public String queue(String name, Channel channel) throws IOException {
            String queue = name + "." + UUID.randomUUID();
            channel.addReturnListener(returned -> outstanding.fail(
                    returned.getProperties().getCorrelationId(),
                    Reason.NOBODY_ANSWERS,
                    "no queue is bound to exchange %s for %s: import deploy/rabbitmq/definitions.json"
                            .formatted(returned.getExchange(), returned.getRoutingKey())));
            channel.queueDeclare(queue, false, true, true, Map.of());
            channel.queueBind(queue, Definitions.REPLIES, queue);
            return queue;
        }

        @Override
        public void hears(Channel channel, String queue) {
            line = new Line(channel, queue, new ReentrantLock());
        }

        @Override
        public void isDeaf(String why) {
            Line lost = line;
            line = null;
            outstanding.failAll(lost, "no answer can come any more: " + why);
        }
    }

    public void start() {
        replies.start();
    }

    /** Asks in JSON; see {@link #ask(Request, Object, Duration, Format)}. */
    public <Q, A> CompletableFuture<A> ask(Request<Q, A> request, Q question, Duration deadline) {
        return ask(request, question, deadline, Format.JSON);
    }

    /**
     * Asks whoever answers this kind of request, within the trace that is current. Never blocks.
     *
     * @param deadline how long the answer is worth waiting for, from 1 ms on
     * @param format of the question, and wanted for the answer
     * @return completes on a virtual thread, exceptionally with a {@link RequestException}. Cancelled (this very future, not one derived
     *     from it), the request is forgotten, and its answer is dropped
     */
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
                    Reason.BROKER_AWAY, "%s was not asked: %s".formatted(request.name(), brokerTrouble())));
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
                .description("Requests to other services, from the question to its answer or the end of waiting")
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

    private String brokerTrouble() {
        String trouble = link.trouble();
        return trouble == null ? "the broker takes no messages or the line is not open yet" : trouble;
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
                    "the request did not get out: " + Failures.inWords(e));
        } finally {
            open.publishing().unlock();
        }
    }

    private <A> A read(Request<?, A> request, Delivery reply) {
        BasicProperties properties = reply.properties();
        try {
            if (!RequestMessages.isAnswer(properties)) {
                Reason reason = RequestMessages.reason(properties)
                        .orElseThrow(() -> new UnreadableBodyException("has no status that is known"));
                throw new RequestException(
                        reason,
                        formats.read(Format.JSON, reply.body(), Refusal.class).detail());
            }
            Format format = Format.of(properties.getContentType())
                    .orElseThrow(() -> new UnreadableBodyException(
                            "is of content type %s, which was not asked".formatted(properties.getContentType())));
            return formats.read(format, request.name() + ".answer", reply.body(), request.answer());
        } catch (UnreadableBodyException e) {
            throw new RequestException(
                    Reason.UNREADABLE_ANSWER, "the answer to %s %s".formatted(request.name(), e.getMessage()));
        }
    }

    public boolean isOpen() {
        return line != null;
    }

    public int outstanding() {
        return outstanding.count();
    }

    /** Answers that came when nobody awaited them any more, since the start. */
    public long late() {
        return outstanding.late();
    }

    public void measure(MeterRegistry meters) {
        this.meters.add(meters);
        Gauge.builder("warren.requests.outstanding", outstanding, Outstanding::count)
                .description("Requests that await their answer")
                .register(meters);
        FunctionCounter.builder("warren.requests.late", outstanding, Outstanding::late)
                .description("Answers that nobody awaited any more")
                .register(meters);
    }

    /** Fails what awaits an answer, and asks nothing more. */
    @Override
    public void close() {
        stopped = true;
        replies.stop();
        outstanding.failAll(line, "this service stops");
    }
}
