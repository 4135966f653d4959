package dev.warren.internal.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.local.Await;
import dev.warren.messaging.requests.RequestException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What one question and its answer show of it, {@code RequestsIT} shows on a real broker. */
class PendingRequestsTest {

    private static final Object LINE = new Object();
    private final PendingRequests outstanding = new PendingRequests(2);

    private CompletableFuture<String> await(String id, Object line) {
        return outstanding.await(id, "a.question.v1", Duration.ofMinutes(1), line, reply -> new String(reply.body()));
    }

    private void settle(String id, String answer) {
        var properties = new BasicProperties.Builder().correlationId(id).build();
        outstanding.settle(new Delivery(null, null, properties, answer.getBytes()));
    }

    @Test
    void an_answer_goes_to_its_question_on_a_virtual_thread_and_once() throws Exception {
        var first = await("1", LINE).thenApply(it -> it + Thread.currentThread().isVirtual());
        var second = await("2", LINE);
        settle("2", "two");
        settle("2", "another two");
        settle("9", "nine");
        settle(null, "nobody's");
        assertThat(second.get()).isEqualTo("two");
        assertThat(first).isNotDone();
        settle("1", "one");
        assertThat(first.get()).isEqualTo("onetrue");
        assertThat(outstanding.count()).isZero();
        assertThat(outstanding.late()).isEqualTo(3);
    }

    @Test
    void a_lost_line_fails_what_could_come_back_on_it_only() {
        var here = await("1", LINE);
        var elsewhere = await("2", new Object());
        outstanding.failAll(LINE, "the cable is cut");
        assertThatThrownBy(() -> here.get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .cause()
                .isInstanceOf(RequestException.class)
                .hasMessage("BROKER_AWAY: the cable is cut");
        assertThat(elsewhere).isNotDone();
    }
}
