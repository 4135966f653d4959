package dev.warren.internal.decider;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.MessagingConfiguration.OutboxConfiguration;
import dev.warren.internal.publish.LastPublish;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.Outbox.Backlog;
import dev.warren.internal.publish.OutboxSweep;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.States;
import dev.warren.messaging.States.Change;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How often a service asks its database while nothing arrives. */
class IdlePollingTest implements States<String, String, String> {

    /** Supports only the statement with which a transaction is checked before its commit. */
    private static final Connection CONNECTION = (Connection) Proxy.newProxyInstance(
            IdlePollingTest.class.getClassLoader(),
            new Class<?>[] {Connection.class, Statement.class},
            (proxy, method, arguments) -> method.getName().equals("createStatement") ? proxy : false);

    private Instant now = Instant.parse("2026-01-31T12:00:00Z");
    private Instant published = now;
    private Instant deadline = Instant.MAX;
    private int waiting;
    private int transactions;
    private int sweeps;
    private int deadlinePolls;
    private Duration extension = Duration.ZERO;
    private int claimable;

    private final Outbox outbox = new Outbox() {
        @Override
        public List<Message> claim(Connection transaction, Instant at, Duration age, int limit, long large) {
            int claimed = Math.min(limit, claimable);
            claimable -= claimed;
            return Stream.generate(() -> new Message(UUID.randomUUID(), "", "", new BasicProperties(), new byte[0]))
                    .limit(claimed)
                    .toList();
        }

        @Override
        public Backlog backlog(Connection connection, int limit) {
            sweeps++;
            return new Backlog(waiting, null);
        }
    };
    private final LastPublish publishing = new LastPublish() {
        @Override
        public Instant lastAt(Connection transaction) {
            deadlinePolls++;
            return published;
        }

        @Override
        public void at(Connection transaction, Instant at) {
            published = at;
        }
    };
    private final Broker broker = new Broker();
    private final Database database = new Database(
            work -> {
                transactions++;
                work.in(CONNECTION);
            },
            null,
            outbox,
            null,
            publishing);
    private final OutboxSweep sweep = new OutboxSweep(
            database.transactions(), outbox, broker, Settings.read(OutboxConfiguration.class, (name, type) -> null));
    private final DeadlineWatch<String, String> deadlines = new DeadlineWatch<>(database, this, broker, sweep);

    /** Holds ten messages at a time. */
    private static final class Broker extends Outgoing {
        Broker() {
            super(10);
        }

        @Override
        public boolean isPublishing() {
            return true;
        }

        /** Confirms the messages that it holds and returns their number. */
        int confirmAll() throws InterruptedException {
            while (hasWaiting()) {
                landed(next(0), true);
            }
            var confirmed = takeConfirmed();
            forget(confirmed);
            return confirmed.size();
        }
    }

    @BeforeEach
    void itComesToRest() throws SQLException {
        pass(10);
    }

    @Test
    void at_rest_it_polls_every_four_seconds_and_at_once_when_something_happens() throws SQLException {
        pass(40);
        assertThat(List.of(sweeps, deadlinePolls)).containsOnly(10);
        assertThat(extension).as("idle time that was taken for an outage").isZero();

        deadlines.decided();
        broker.send(List.of());

        pass(1);
        assertThat(List.of(sweeps, deadlinePolls)).containsOnly(1);
    }

    @Test
    void at_rest_the_outbox_and_the_deadlines_share_one_transaction() throws SQLException {
        pass(40);

        assertThat(transactions).isEqualTo(10);
    }

    @Test
    void the_sweep_polls_itself_if_the_decider_is_blocked() {
        sweeps = 0;
        for (int i = 0; i < 5; i++) {
            now = now.plusSeconds(1);
            sweep.runOnce(now);
        }

        assertThat(sweeps).isEqualTo(1);
    }

    @Test
    void a_deadline_of_another_instance_ends_the_rest() throws SQLException {
        deadline = now.plusSeconds(60);
        pass(4);

        pass(10);
        assertThat(deadlinePolls).isEqualTo(10);
    }

    @Test
    void only_a_near_deadline_makes_a_batch_start_the_deadline_scan() {
        deadlines.decided(List.of(new Change<>(null, now.plusSeconds(30).toString())), now);
        assertThat(deadlines.expectsDeadlines()).isFalse();

        deadlines.decided(List.of(new Change<>(null, now.plusSeconds(1).toString())), now);
        assertThat(deadlines.expectsDeadlines()).isTrue();
    }

    @Test
    void a_deadline_that_is_set_after_the_start_is_not_extended_by_the_downtime() throws SQLException {
        now = published.plus(Duration.ofDays(7));

        deadlines.countDowntime(database, now);
        assertThat(extension).isEqualTo(Duration.ofDays(7));

        pass(10);
        assertThat(extension).isEqualTo(Duration.ofDays(7));
    }

    @Test
    void even_a_short_pause_holds_the_deadlines_and_extends_them_once() throws SQLException {
        deadlines.decided();
        pass(1);
        deadlines.pause(true);
        pass(1);
        assertThat(deadlines.deadlinesRun()).isFalse();
        deadlines.pause(false);

        pass(7);
        assertThat(deadlines.deadlinesRun()).isTrue();
        assertThat(extension).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
    }

    @Test
    void restarts_during_a_pause_do_not_shorten_the_extension() throws SQLException {
        Instant before = published;
        deadlines.pause(true);
        for (int restart = 0; restart < 3; restart++) {
            now = published.plusSeconds(4);
            deadlines.countDowntime(database, now);
        }

        assertThat(published).isEqualTo(before);
    }

    @Test
    void a_message_that_another_instance_left_behind_ends_the_rest() throws SQLException {
        waiting = 1;
        pass(4);

        pass(10);
        assertThat(sweeps).isEqualTo(10);
    }

    @Test
    void a_backlog_is_claimed_as_it_is_confirmed_while_the_clock_stands_still() throws Exception {
        waiting = claimable = 50;
        now = now.plusSeconds(4);
        for (int round = 0; round < 5; round++) {
            sweep.runOnce(now);
            assertThat(broker.confirmAll()).as("confirmed in round %s", round).isEqualTo(10);
        }
    }

    /** Counts the polls within so many seconds. */
    private void pass(int seconds) throws SQLException {
        transactions = 0;
        sweeps = 0;
        deadlinePolls = 0;
        for (int i = 0; i < 5 * seconds; i++) {
            sweep.runOnce(now);
            deadlines.run(now);
            now = now.plusMillis(200);
        }
    }

    @Override
    public List<String> due(Connection connection, Instant by, int limit) {
        return deadline.isAfter(by) ? List.of() : List.of("passed");
    }

    @Override
    public boolean hasDeadlineBefore(String state, Instant time) {
        return Instant.parse(state).isBefore(time);
    }

    @Override
    public void postpone(Connection transaction, Duration by) {
        extension = extension.plus(by);
    }

    @Override
    public Map<String, String> load(Connection transaction, Collection<String> inputs) {
        return Map.of();
    }

    @Override
    public void save(Connection transaction, Collection<Change<String>> changes) {}
}
