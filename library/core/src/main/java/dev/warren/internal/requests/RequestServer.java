package dev.warren.internal.requests;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.QueueReader.Upkeep;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.requests.RequestMessages.Received;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Formats.UnreadableBodyException;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Answers the requests of a service's queue, each on a virtual thread. As many are under way as may be unacknowledged; the rest stays
 * with the broker, which gives it to whichever instance is free. Every request is acknowledged, whatever became of it: none comes back
 * but those of an instance that died, and these only until they expire.
 */
public final class RequestServer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RequestServer.class);
    private static final Duration AT_STOP = Duration.ofSeconds(2);

    private final Participant participant;
    private final Formats formats;
    private final Tracing tracing;
    private final Map<String, Answer<?, ?>> answers;
    private final QueueReader listener;
    private final ReconnectingConnection publishing;
    private final ReentrantLock replying = new ReentrantLock();
    private @Nullable Channel replies;
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();

    /** @throws IllegalArgumentException if these are not the requests that the participant declares */
    public RequestServer(
            Participant participant,
            BrokerConnections links,
            Formats formats,
            List<Answer<?, ?>> answers,
            RequestSettings settings,
            Tracing tracing) {
        this.participant = participant;
        this.formats = formats;
        this.tracing = tracing;
        this.answers = answers.stream()
                .collect(Collectors.toUnmodifiableMap(it -> it.request().name(), Function.identity()));
        if (!this.answers.keySet().equals(participant.answers())) {
            throw new IllegalArgumentException(
                    ("%s declares the request types %s but has handlers for %s. Provide exactly one handler "
                                    + "for each declared type")
                            .formatted(participant.name(), participant.answers(), this.answers.keySet()));
        }
        this.publishing = links.publishing();
        // A lost binding needs no check, because the broker returns each request to its caller at once.
        this.listener = new QueueReader(
                links.consuming(), participant.requestQueue(), settings.concurrency(), new Upkeep() {}, this::take);
    }

    public void start() {
        start(QueueReader.Gate.OPEN);
    }

    /** Takes requests only while the gate is open. */
    public void start(QueueReader.Gate gate) {
        listener.start(gate);
    }

    private void take(Delivery delivery) {
        long since = System.nanoTime();
        workers.execute(() -> {
            Span span = tracing.processing(participant.requestQueue(), delivery);
            try (var inSpan = span.makeCurrent()) {
                RequestMessages.question(delivery.properties())
                        .ifPresentOrElse(
                                question -> answer(question, delivery.body(), since),
                                () -> drop("it has no valid correlation id or reply queue"));
            } finally {
                // Where that does not go it may be answered twice.
                delivery.acknowledge();
                span.end();
            }
        });
    }

    private void answer(Received question, byte[] body, long since) {
        try (var inTrace = MDC.putCloseable("trace_id", question.trace().getTraceId())) {
            boolean isOver = question.timeAllowed()
                    .filter(it -> System.nanoTime() - since >= it.toNanos())
                    .isPresent();
            if (isOver) {
                drop("its deadline has passed");
            } else {
                reply(question, body);
                answered.incrementAndGet();
            }
        } catch (IOException | ShutdownSignalException e) {
            drop("the reply could not be sent: " + Failures.describe(e));
        }
    }

    private void reply(Received question, byte[] body) throws IOException {
        BasicProperties properties;
        byte[] answer;
        try {
            Format format = wanted(question);
            String schema = question.type() + ".answer";
            requireSchema(format, schema);
            answer = formats.write(format, schema, answerTo(question, body));
            properties = RequestMessages.answer(question, format);
        } catch (Exception | Error e) {
            var why = e instanceof RequestException known && RequestMessages.REPLIED.contains(known.reason())
                    ? known
                    : failed(question, e);
            answer = formats.write(Format.JSON, why.problem());
            properties = RequestMessages.refusal(question, why.reason());
        }
        send(question.replyTo(), properties, answer);
    }

    /** The handler must not run if its reply could not be encoded. */
    private static void requireSchema(Format format, String schema) {
        try {
            Encodings.of(format.mediaType()).ifPresent(it -> it.require(schema));
        } catch (IllegalArgumentException e) {
            throw new RequestException(Reason.UNSUPPORTED_CONTENT_TYPE, String.valueOf(e.getMessage()));
        }
    }

    private static Format wanted(Received question) {
        if (question.timeAllowed().isEmpty()) {
            throw new RequestException(Reason.BAD_REQUEST, "header time-allowed-ms must be a number of milliseconds");
        }
        return Format.of(question.accept())
                .orElseThrow(() -> new RequestException(
                        Reason.UNSUPPORTED_CONTENT_TYPE,
                        "the accept header must be %s".formatted(Encodings.describe())));
    }

    private Object answerTo(Received question, byte[] body) throws Exception {
        Answer<?, ?> answer = question.type() == null ? null : answers.get(question.type());
        if (answer == null) {
            throw new RequestException(
                    Reason.BAD_REQUEST,
                    "%s handles only the request types %s".formatted(participant.name(), Set.copyOf(answers.keySet())));
        }
        return answerTo(answer, question, body);
    }

    private <Q, A> A answerTo(Answer<Q, A> answer, Received question, byte[] body) throws Exception {
        Format format = Format.of(question.contentType())
                .orElseThrow(() -> new RequestException(
                        Reason.UNSUPPORTED_CONTENT_TYPE,
                        "the content type of the request must be %s".formatted(Encodings.describe())));
        Q asked;
        try {
            asked = formats.read(
                    format,
                    question.type() + ".question",
                    body,
                    answer.request().question());
        } catch (UnreadableBodyException e) {
            throw new RequestException(Reason.BAD_REQUEST, "the body " + e.getMessage());
        }
        return answer.handler().answer(asked);
    }

    private RequestException failed(Received question, Throwable e) {
        Span.current()
                .setStatus(StatusCode.ERROR)
                .setAttribute("error.type", e.getClass().getSimpleName());
        log.warn(
                "The handler for {} failed on request {}; the caller receives FAILED. If this repeats, fix the cause",
                question.type(),
                question.id(),
                e);
        return new RequestException(
                Reason.FAILED,
                "%s failed to handle the request %s. See that service's log for the cause"
                        .formatted(participant.name(), question.type()));
    }

    /** On one channel, opened when it is needed. Not mandatory: a caller that is gone awaits nothing. */
    private void send(String queue, BasicProperties properties, byte[] body) throws IOException {
        replying.lock();
        try {
            // Checked under the lock: behind one that waits for a blocked socket all others would wait as well.
            if (publishing.isBlocked()) {
                throw new IOException("the broker is blocking publishers");
            }
            if (replies == null || !replies.isOpen()) {
                replies = publishing.channel();
            }
            replies.basicPublish(Definitions.REPLIES, queue, properties, body);
        } finally {
            replying.unlock();
        }
    }

    private void drop(String why) {
        dropped.incrementAndGet();
        log.debug("Dropped a request: {}", why);
    }

    /** Why no requests are taken now, or null if they are. */
    public @Nullable String problem() {
        return listener.problem();
    }

    long dropped() {
        return dropped.get();
    }

    public void measure(MeterRegistry meters) {
        FunctionCounter.builder("warren.requests.answered", answered, AtomicLong::get)
                .description("Requests from other services that received a reply, including error replies")
                .register(meters);
        FunctionCounter.builder("warren.requests.dropped", dropped, AtomicLong::get)
                .description("Requests left without a reply because they had expired, had no reply address, or "
                        + "the broker was unavailable")
                .register(meters);
    }

    /** Takes no more and finishes what was taken. Blocks for at most four seconds, usually for none. */
    @Override
    public void close() throws InterruptedException {
        listener.close();
        workers.shutdown();
        workers.awaitTermination(AT_STOP.toMillis(), TimeUnit.MILLISECONDS);
    }
}
