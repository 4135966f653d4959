package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.decider.BatchLoop;
import dev.warren.internal.decider.BatchTooLargeException;
import dev.warren.internal.decider.Database;
import dev.warren.internal.decider.DeciderService;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.database.Transactions;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Counts the round trips of a batch on the wire. The clock stands still, so nothing is polled in between. */
class RoundTripsIT {

    private final UUID tally = TallyWorld.aTally();
    private final UUID other = TallyWorld.aTally();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Channel channel = Forwarding.to(this, Channel.class, call -> switch (call.name()) {
        case "hashCode" -> 1;
        case "isOpen" -> true;
        default -> null;
    });

    @AutoClose
    private final TallyWorld world = new TallyWorld();

    @AutoClose
    private final Doorway door = world.surroundings.databaseDoor();

    @Test
    void a_batch_takes_two_round_trips_and_three_under_a_transaction_manager() throws Exception {
        try (var service = world.service()) {
            service.path.migrate();
        }
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(world.surroundings.withDatabase(door).jdbcUrl());
            pool.setMaximumPoolSize(1);
            try (var connection = pool.getConnection()) {
                Transactions plain = Transactions.of(always(connection));
                var loop = loop(plain);
                // The driver and the server change how they run a statement after five and after ten executions.
                for (int i = 0; i < 12; i++) {
                    assertThat(roundTrips(loop, world.asked(tally, 1))).isEqualTo(2);
                    assertThat(roundTrips(loop, world.asked(tally, 1), world.asked(other, 1)))
                            .isEqualTo(2);
                }
                Message twice = world.asked(tally, 100);
                roundTrips(loop, twice);
                assertThat(roundTrips(loop, twice, world.asked(other, 100))).isEqualTo(2);

                assertThat(roundTrips(loop(plain::run), world.asked(tally, 1000)))
                        .isEqualTo(3);
            }
        }
        assertThat(world.books.total(tally)).isEqualTo(1124);
        assertThat(world.books.total(other)).isEqualTo(112);
        assertThat(world.books.outbox()).isEqualTo(39);
    }

    @Test
    void a_batch_of_large_states_is_decided_in_parts_and_each_input_once() throws Exception {
        try (var service = world.service()) {
            service.path.migrate();
        }
        Tallies.LARGE.add(tally);
        try (var pool = world.surroundings.database()) {
            var loop = loop(Transactions.of(pool));
            for (UUID each : List.of(other, tally)) {
                roundTrips(
                        loop,
                        Stream.generate(() -> world.asked(each, 1)).limit(40).toArray(Message[]::new));
            }
        }

        var batches = meters.get("warren.batch.size").summary();
        assertThat(batches.count())
                .as("one batch of 40, and parts of 16, 16 and 8")
                .isEqualTo(4);
        assertThat(world.books.total(other)).isEqualTo(40);
        assertThat(world.books.total(tally)).isEqualTo(40);
        assertThat(world.books.outbox()).isEqualTo(80);
    }

    @Test
    void an_outage_in_the_first_part_refuses_the_commands_of_all_parts() throws Exception {
        try (var service = world.service()) {
            service.path.migrate();
        }
        Tallies.LARGE.add(tally);
        try (var pool = world.surroundings.database()) {
            var loop = loop(unavailableAfterSplit(Transactions.of(pool)));
            receive(loop, world.asked(tally, 1));
            var answers = Stream.generate(() -> loop.commands().submit(new TallyInput.Add(tally, 100)))
                    .limit(40)
                    .toList();

            loop.round(Duration.ZERO);

            assertThat(answers)
                    .allSatisfy(it -> assertThatThrownBy(it::join).hasCauseInstanceOf(UnavailableException.class));
        }
        assertThat(world.books.total(tally)).isEqualTo(1);
    }

    /** The transaction and the test write that follows it fail twice each. */
    private static Transactions unavailableAfterSplit(Transactions database) {
        var failures = new AtomicInteger();
        return work -> {
            if (failures.getAndDecrement() > 0) {
                throw new SQLException("The test's outage", "08006");
            }
            try {
                database.run(work);
            } catch (BatchTooLargeException e) {
                failures.set(4);
                throw e;
            }
        };
    }

    /** Without the pool's validation, which depends on how much time has passed. */
    private static DataSource always(Connection connection) {
        var kept = Forwarding.to(
                connection, Connection.class, call -> call.name().equals("close") ? null : call.proceed());
        return Forwarding.to(connection, DataSource.class, call -> kept);
    }

    private BatchLoop<?, ?, Tally, TallyInput, ?> loop(Transactions transactions) throws InterruptedException {
        var unconfirmed = new Outgoing(100) {
            @Override
            public boolean isPublishing() {
                return true;
            }
        };
        var loop = new BatchLoop<>(
                new DeciderService<>(
                        TallyService.TALLY, TallyEvent.CONTRACT, new TallyDecider(), new Tallies(), Optional.empty()),
                Settings.read(MessagingConfiguration.class, (name, type) -> null),
                new BatchLoop.Infrastructure(
                        Database.of(transactions),
                        unconfirmed,
                        new Machine.Real(Clock.fixed(Instant.now(), ZoneOffset.UTC), Tracing.none()),
                        meters));
        loop.open();
        loop.round(Duration.ZERO);
        return loop;
    }

    private void receive(BatchLoop<?, ?, ?, ?, ?> loop, Message... batch) {
        for (Message message : batch) {
            var envelope = new Envelope(1, false, message.exchange(), message.routingKey());
            loop.receive(new Delivery(channel, envelope, message.properties(), message.body()));
        }
    }

    private long roundTrips(BatchLoop<?, ?, ?, ?, ?> loop, Message... batch) throws InterruptedException {
        receive(loop, batch);
        long before = door.roundTrips();
        loop.round(Duration.ZERO);
        return door.roundTrips() - before;
    }
}
