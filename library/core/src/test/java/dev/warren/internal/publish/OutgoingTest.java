package dev.warren.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.MessageProperties;
import dev.warren.internal.events.Message;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The relay waits without polling, so everything that concerns it has to end its wait. */
@Timeout(60)
class OutgoingTest {

    private static final long AN_HOUR = Duration.ofHours(1).toMillis();

    private final Outgoing outgoing = new Outgoing(2) {
        @Override
        public boolean isPublishing() {
            return true;
        }
    };

    @Test
    void offered_messages_end_the_wait_even_if_only_some_have_room() throws Exception {
        var messages = List.of(message(), message(), message());
        var first = waitingForNext();

        outgoing.offer(messages);

        assertThat(first.get()).isSameAs(messages.get(0));
        assertThat(outgoing.next(AN_HOUR)).isSameAs(messages.get(1));
        assertThat(outgoing.next(0)).isNull();
    }

    @Test
    void waking_ends_the_wait_without_a_message() throws Exception {
        var next = waitingForNext();

        outgoing.wake();

        assertThat(next.get()).isNull();
    }

    @Test
    void waking_before_the_wait_has_begun_is_not_lost() throws Exception {
        outgoing.wake();

        assertThat(outgoing.next(AN_HOUR)).isNull();
    }

    private FutureTask<Message> waitingForNext() {
        var next = new FutureTask<>(() -> outgoing.next(AN_HOUR));
        Thread relay = Thread.ofPlatform().daemon().start(next);
        await().until(() -> relay.getState() == Thread.State.TIMED_WAITING);
        return next;
    }

    private static Message message() {
        return new Message(UUID.randomUUID(), "order.events", "order.placed.v1", MessageProperties.BASIC, new byte[1]);
    }
}
