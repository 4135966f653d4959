package dev.warren.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.MessagingConfiguration.OutboxConfiguration;
import dev.warren.internal.support.Settings;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts how often the sweep's thread wakes up. */
class OutboxSweepTest {

    private static final int MEMORY = 2000;

    /** Supports only the statement with which a transaction is checked before its commit. */
    private final Connection connection = Forwarding.to(
            this,
            Connection.class,
            call -> call.name().equals("createStatement") ? Forwarding.to(this, Statement.class, it -> false) : false);

    private Instant now = Instant.parse("2026-01-31T12:00:00Z");
    private int rows;
    private int polls;
    private final List<Instant> claims = new ArrayList<>();
    private final List<UUID> renewed = new ArrayList<>();

    private final Outbox outbox = new Outbox() {
        @Override
        public Backlog backlog(Connection transaction, int limit) {
            polls++;
            return new Backlog(0, null);
        }

        @Override
        public List<Message> claim(Connection transaction, Instant time, Duration age, int limit, long large) {
            claims.add(time);
            return List.of();
        }

        @Override
        protected void renewClaims(Connection transaction, Collection<UUID> ids, Instant time) {
            renewed.addAll(ids);
        }

        @Override
        public void delete(Connection transaction, Collection<UUID> confirmed) {
            rows -= confirmed.size();
        }
    };
    private final Broker broker = new Broker();
    private final OutboxSweep sweep = new OutboxSweep(
            work -> work.in(connection),
            outbox,
            broker,
            Settings.read(OutboxConfiguration.class, (name, type) -> null));

    private static final class Broker extends Outgoing {
        Broker() {
            super(MEMORY);
        }

        @Override
        public boolean isPublishing() {
            return true;
        }

        void confirmAll() throws InterruptedException {
            while (hasWaiting()) {
                landed(next(0), true);
            }
        }
    }

    @BeforeEach
    void becomeIdle() throws InterruptedException {
        rounds(3, 0);
    }

    @Test
    void an_idle_sweep_wakes_once_a_second_and_at_once_for_a_message() throws InterruptedException {
        assertThat(rounds(40, 0)).isEqualTo(40);
        assertThat(polls).isEqualTo(10);

        publish(1);
        assertThat(broker.sweeps.awaitRound(Duration.ZERO)).isTrue();
        rounds(1, 0);
        assertThat(rows).isZero();
    }

    @Test
    void retries_that_are_due_together_are_claimed_once_and_within_50_ms() throws InterruptedException {
        sweep.runOnce(now);
        for (int millis = 300; millis < 350; millis++) {
            broker.sendAt(now.plusMillis(millis));
        }
        assertThat(broker.sweeps.awaitRound(Duration.ZERO)).isTrue();
        assertThat(sweep.pause(now)).isEqualTo(Duration.ofMillis(350));

        for (int millis = 0; millis < 900; millis += 10) {
            sweep.runOnce(now.plusMillis(millis));
        }

        assertThat(claims).containsExactly(now.plusMillis(350));
    }

    @Test
    void under_a_light_load_it_wakes_only_to_poll() throws InterruptedException {
        rounds(3, 10);

        assertThat(rounds(40, 10)).isEqualTo(40);
        assertThat(polls).isEqualTo(40);
        assertThat(rows).isEqualTo(10);
    }

    @Test
    void a_burst_wakes_it_before_the_memory_is_full() throws InterruptedException {
        rounds(5, 10);
        assertThat(broker.sweeps.awaitRound(Duration.ZERO)).isFalse();

        publish(MEMORY / 2);

        assertThat(broker.sweeps.awaitRound(Duration.ZERO)).isTrue();
    }

    @Test
    void under_a_heavy_load_it_also_runs_between_the_polls() throws InterruptedException {
        rounds(3, 500);

        assertThat(rounds(10, 500)).isEqualTo(50);
    }

    @Test
    void it_renews_the_claims_of_only_those_messages_that_stay_unconfirmed() throws InterruptedException {
        var slow = new Message(UUID.randomUUID(), "", "", new BasicProperties(), new byte[0]);
        rounds(3, 10);
        broker.send(List.of(slow));

        rounds(3, 0);

        assertThat(renewed).containsOnly(slow.id());
    }

    private int rounds(int seconds, int messagesPerSecond) throws InterruptedException {
        polls = 0;
        int rounds = 0;
        for (Instant end = now.plusSeconds(seconds); now.isBefore(end); rounds++) {
            sweep.runOnce(now);
            Duration pause = sweep.pause(now);
            publish((int) (messagesPerSecond * pause.toMillis() / 1000));
            broker.sweeps.awaitRound(Duration.ZERO);
            now = now.plus(pause);
        }
        return rounds;
    }

    private void publish(int messages) throws InterruptedException {
        if (messages > 0) {
            rows += messages;
            List<Message> committed = Stream.generate(
                            () -> new Message(UUID.randomUUID(), "", "", new BasicProperties(), new byte[0]))
                    .limit(messages)
                    .toList();
            broker.send(committed);
            broker.confirmAll();
        }
    }
}
