package dev.warren.internal.decider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.MessageMeters;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Traces;
import dev.warren.internal.jdbc.MessagingConfiguration.OutboxConfiguration;
import dev.warren.internal.publish.OutboxSweep;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.UnavailableException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class InputQueueTest {

    private static final int USUAL = 100;

    private int unpublished;
    private final Map<Duration, Runnable> later = new LinkedHashMap<>();
    private final Outgoing outgoing = new Outgoing(1) {
        @Override
        public boolean isPublishing() {
            return true;
        }

        @Override
        public int unpublished() {
            return unpublished;
        }
    };
    private final InputQueue<String, String> intake = new InputQueue<>(
            outgoing,
            new OutboxSweep(
                    null,
                    null,
                    outgoing,
                    new OutboxConfiguration(1, 1, 1, Duration.ofSeconds(1), Duration.ofSeconds(1))),
            new Outcomes<>(
                    new MessageMeters(new SimpleMeterRegistry(), new Participant("echo-service", "echo", Set.of())),
                    Runnable::run),
            new Hurried(),
            USUAL);

    /** A machine on which time passes when the test says so. */
    private final class Hurried implements Machine {

        @Override
        public Clock clock() {
            return Clock.systemUTC();
        }

        @Override
        public Executor after(Duration time) {
            return task -> later.put(time, task);
        }
    }

    private CompletableFuture<String> submit(String input) {
        return intake.submit(input);
    }

    @Test
    void the_further_the_broker_is_behind_the_longer_a_command_waits_and_nobody_waits_for_more_than_a_second()
            throws Exception {
        intake.open();
        unpublished = USUAL;
        submit("at once");
        assertThat(intake.take(10, Duration.ZERO, true)).hasSize(1);

        var caller = Traces.next(SpanContext.getInvalid());
        try (var ignored = Span.wrap(caller).makeCurrent()) {
            unpublished = USUAL + 30;
            submit("a little later");
            unpublished = 1_000_000;
            submit("later");
        }
        assertThat(intake.take(10, Duration.ZERO, true)).isEmpty();
        assertThat(later.keySet()).containsExactly(Duration.ofMillis(30), Duration.ofSeconds(1));
        later.values().forEach(Runnable::run);
        assertThat(intake.take(10, Duration.ZERO, true))
                .hasSize(2)
                .allMatch(it -> it.trace().getTraceId().equals(caller.getTraceId()));
    }

    private static void assertRefused(CompletableFuture<String> answer, String why) {
        assertThatThrownBy(answer::get)
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining(why);
    }

    @Test
    void commands_are_refused_until_it_opens_and_after_it_has_closed() throws Exception {
        assertRefused(submit("early"), "migrations have not finished");
        intake.open();
        var waiting = submit("in time");
        assertThat(waiting).isNotDone();
        intake.close("the service is stopping", null);
        assertRefused(waiting, "stopping");
        assertRefused(submit("late"), "stopping");
        assertThat(intake.isEmpty()).isTrue();
    }

    @Test
    void at_the_end_what_waits_is_still_taken_and_nothing_more() throws Exception {
        intake.open();
        submit("in time");
        intake.stop();
        assertRefused(submit("late"), "stopping");
        intake.open();
        assertRefused(submit("late"), "stopping");
        assertThat(intake.take(10, Duration.ZERO, true)).hasSize(1);
    }

    @Test
    void results_wait_through_a_closure() throws Exception {
        intake.add(new BatchInput.Result<>("found", Span.getInvalid()));
        intake.close("the database is away", null);
        assertThat(intake.take(10, Duration.ZERO, true)).hasSize(1);
    }

    @Test
    void a_batch_is_what_has_arrived_up_to_its_limit() throws Exception {
        intake.open();
        for (int i = 0; i < 5; i++) {
            submit("command " + i);
        }
        assertThat(intake.take(3, Duration.ZERO, true)).hasSize(3);
        assertThat(intake.take(3, Duration.ZERO, true)).hasSize(2);
        assertThat(intake.take(3, Duration.ZERO, true)).isEmpty();
    }

    @Test
    void deliveries_that_are_not_wanted_wait_in_their_order_while_everything_else_goes_on() throws Exception {
        intake.open();
        Channel channel = aChannel(new AtomicBoolean(true));
        deliver(channel, 1);
        submit("command");
        deliver(channel, 2);
        assertThat(intake.take(10, Duration.ZERO, false)).hasOnlyElementsOfType(BatchInput.Command.class);
        assertThat(intake.isEmpty()).isTrue();
        deliver(channel, 3);
        assertThat(intake.take(10, Duration.ZERO, false)).isEmpty();
        deliver(channel, 4);
        assertThat(tags(intake.take(2, Duration.ZERO, true))).containsExactly(1L, 2L);
        assertThat(tags(intake.take(10, Duration.ZERO, true))).containsExactly(3L, 4L);
    }

    @Test
    void deliveries_that_wait_are_forgotten_when_their_channel_is_gone() throws Exception {
        var open = new AtomicBoolean(true);
        Channel channel = aChannel(open);
        deliver(channel, 1);
        intake.take(10, Duration.ZERO, false);
        open.set(false);
        deliver(aChannel(new AtomicBoolean(true)), 2);
        intake.take(10, Duration.ZERO, false);
        assertThat(tags(intake.take(10, Duration.ZERO, true))).containsExactly(2L);
    }

    private void deliver(Channel channel, long tag) {
        var delivery = new Delivery(
                channel, new Envelope(tag, false, "orders", "order.placed.v1"), new BasicProperties(), new byte[0]);
        intake.add(new BatchInput.Event<>(
                new IncomingEvent(null, delivery, null, null, Span.getInvalid(), null), "event"));
    }

    /** Knows nothing but whether it is open. */
    private static Channel aChannel(AtomicBoolean open) {
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(),
                new Class<?>[] {Channel.class},
                (proxy, method, arguments) -> method.getName().equals("isOpen") ? open.get() : null);
    }

    private static List<Long> tags(List<BatchInput<String, String>> batch) {
        return batch.stream().map(it -> it.delivered().orElseThrow().tag()).toList();
    }

    @Test
    void commands_do_not_pile_up_without_bound() {
        intake.open();
        for (int i = 0; i < 10_000; i++) {
            assertThat(submit("command")).isNotDone();
        }
        assertRefused(submit("one too many"), "10000 inputs are already queued");
    }

    @Test
    void a_command_that_comes_while_it_closes_is_answered_or_taken() throws Exception {
        intake.open();
        List<CompletableFuture<String>> answers = new ArrayList<>();
        var submitting = Thread.ofPlatform().start(() -> {
            for (int i = 0; i < 5_000; i++) {
                answers.add(submit("command"));
            }
        });
        for (int i = 0; i < 1_000; i++) {
            intake.close("closed", null);
            intake.open();
        }
        intake.close("closed for good", null);
        submitting.join();
        assertThat(intake.isEmpty()).isTrue();
        assertThat(answers).allMatch(CompletableFuture::isDone);
    }
}
