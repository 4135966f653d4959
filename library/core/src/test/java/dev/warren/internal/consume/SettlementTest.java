package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.events.Replays;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.Span;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each outcome leads to, with a settable clock and without a broker or a database. */
class SettlementTest implements Route {
    private static final String TYPE = "asker.asked.v1";
    private static final Participant ECHO = new Participant("echo-service", "echo", Set.of(TYPE));
    private static final Duration MOMENT = Duration.ofMillis(5);

    /** Supports only the statement with which a transaction is checked before its commit. */
    private static final Connection CONNECTION = (Connection) Proxy.newProxyInstance(
            SettlementTest.class.getClassLoader(),
            new Class<?>[] {Connection.class, Statement.class},
            (proxy, method, arguments) -> method.getName().equals("createStatement") ? proxy : false);

    private final ManualBackground time = new ManualBackground();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<Object> acknowledged = new ArrayList<>();
    private final List<Message> relayed = new ArrayList<>();
    private final Map<String, Instant> delayed = new HashMap<>();
    private final List<Instant> sweeps = new ArrayList<>();
    private final Channel channel = Forwarding.to(this, Channel.class, call -> switch (call.name()) {
        case "isOpen" -> true;
        case "hashCode" -> 1;
        default -> acknowledged.add(call.arguments()[0]);
    });
    private final Outbox outbox = new Outbox() {
        @Override
        public void insert(Connection transaction, List<Message> messages, Instant now) {
            assertThat(acknowledged)
                    .as("acknowledged before its copy is stored")
                    .doesNotContain(tag);
        }

        @Override
        public void insertUntil(Connection transaction, Message message, Instant due, Duration age) {
            insert(transaction, List.of(message), due);
            delayed.put(message.routingKey(), due);
        }
    };
    private final Outgoing relay = new Outgoing(1) {
        @Override
        public boolean isPublishing() {
            return true;
        }

        @Override
        public void send(List<Message> committed) {
            relayed.addAll(committed);
        }

        @Override
        public void sendAt(Instant due) {
            sweeps.add(due);
        }
    };
    private int prefetch = 512;
    private @Nullable Acknowledgements acknowledgements;
    private @Nullable Settlement settlement;
    private long tag;

    @Test
    void a_steady_flow_of_a_decider_shares_its_acknowledgements() {
        for (int i = 0; i < 7; i++) {
            event(10, time.now(), Map.of()).settle(Outcome.Done.HANDLED);
            time.pass(Duration.ofMillis(100));
        }
        time.pass(Duration.ofMillis(200));

        assertThat(acknowledged).containsExactly(3L, 6L, 7L);
    }

    @Test
    void the_broker_never_waits_for_an_acknowledgement() {
        event(MessageSize.SMALL + 1, time.now(), Map.of()).settle(Outcome.Done.HANDLED);
        time.pass(MOMENT);
        for (int i = 0; i < prefetch / 8; i++) {
            event(10, time.now(), Map.of()).settle(Outcome.Done.DUPLICATE);
        }
        time.pass(MOMENT);

        assertThat(acknowledged).containsExactly(1L, 65L);
    }

    @Test
    void with_a_small_prefetch_nothing_is_delayed() {
        prefetch = 1;

        event(10, time.now(), Map.of()).settle(Outcome.Done.HANDLED);
        time.pass(Duration.ZERO);

        assertThat(acknowledged).containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 25, 60, 86_400})
    void a_retry_waits_in_the_outbox_for_exactly_its_delay(int seconds) {
        var retries = Retries.times(3, Duration.ofSeconds(seconds));
        Instant due = time.now().plusSeconds(seconds);

        event(10, time.now(), Map.of()).settle(Outcome.Failed.thrown(new IllegalStateException(), retries));

        time.pass(MOMENT);
        assertThat(acknowledged).containsExactly(1L);
        assertThat(relayed).isEmpty();
        assertThat(delayed).isEqualTo(Map.of(ECHO.queue(), due));
        assertThat(sweeps).containsExactly(due);
    }

    @Test
    void a_dead_letter_has_the_stack_trace() {
        var failure = new IllegalStateException(new NonRetryableException("no such user"));

        event(10, time.now(), Map.of()).settle(Outcome.Failed.thrown(failure, Retries.DEFAULT));

        assertThat(relayed).extracting(Message::routingKey).containsExactly(ECHO.deadQueue());
        assertThat(Headers.text(relayed.getFirst().properties(), FailedMessages.STACK_TRACE))
                .contains("no such user", "a_dead_letter_has_the_stack_trace");
    }

    @Test
    void an_event_is_timed_from_its_publication_and_never_below_zero() {
        event(10, time.now().minusMillis(40), Map.of()).settle(Outcome.Done.HANDLED);
        event(10, time.now().plusSeconds(3), Map.of()).settle(Outcome.Done.HANDLED);

        assertThat(criticalTime().count()).isEqualTo(2);
        assertThat(criticalTime().totalTime(TimeUnit.MILLISECONDS)).isEqualTo(40);
    }

    @Test
    void what_failed_is_history_or_has_no_time_is_not_timed() {
        event(10, time.now(), Map.of()).settle(Outcome.Failed.thrown(new IllegalStateException(), Retries.DEFAULT));
        event(10, time.now(), Map.of(Replays.RUN, "a-run")).settle(Outcome.Done.HANDLED);
        event(10, null, Map.of()).settle(Outcome.Done.HANDLED);

        assertThat(criticalTime().count()).isZero();
    }

    private Timer criticalTime() {
        return registry.get("warren.critical.time")
                .tags("queue", ECHO.queue(), "type", TYPE)
                .timer();
    }

    private IncomingEvent event(int bytes, @Nullable Instant at, Map<String, Object> headers) {
        if (settlement == null || acknowledgements == null) {
            var context = new ServiceContext(
                    ECHO, work -> work.in(CONNECTION), new Inbox(), outbox, new CrashCounters(), time, relay);
            var copies = new MessageCopies(context, new Outages(context), time, Duration.ofSeconds(5));
            acknowledgements = new Acknowledgements(time, prefetch);
            settlement = new Settlement(context, time, acknowledgements, copies, new MessageMeters(registry, ECHO));
        }
        var properties = new BasicProperties.Builder().headers(headers).build();
        var delivery = new Delivery(channel, new Envelope(++tag, false, "", ""), properties, new byte[bytes]);
        acknowledgements.expect(delivery, false);
        var event = new ReceivedEvent(new UUID(0, tag), TYPE, "asked", 1, at);
        return new IncomingEvent(this, delivery, event, event.id(), Span.getInvalid(), settlement);
    }

    @Override
    public Recipient recipient() {
        return new Recipient(ECHO, null);
    }

    @Override
    public String queue() {
        return ECHO.queue();
    }

    @Override
    public boolean acknowledgesLazily() {
        return true;
    }

    @Override
    public void execute(IncomingEvent event) {
        throw new AssertionError("The tests settle the events themselves");
    }

    @Override
    public Executor dryRunThreads() {
        throw new AssertionError("No dry run is expected");
    }

    @Override
    public Optional<String> dryRun(IncomingEvent event, Connection transaction) {
        throw new AssertionError("No dry run is expected");
    }
}
