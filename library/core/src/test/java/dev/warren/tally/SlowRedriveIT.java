package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.consume.Trial;
import dev.warren.internal.deadletters.JdbcDeadLetters;
import dev.warren.internal.jdbc.RuntimeTables;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.Redrive;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test plays a handler whose calls take 40 seconds each. */
@Tag("slow")
class SlowRedriveIT {

    @AutoClose
    private final RuntimeTables tables = new RuntimeTables();

    private final ShiftedClock clock = new ShiftedClock();

    private JdbcDeadLetters sixDeadLetters(Trial trial) throws Exception {
        tables.run("""
        insert into dead_letters select id, id, '', 'a.b.v1', '', 'slow', 1, now(), now(), 'PARKED', 1, ?, ''
        from (select gen_random_uuid() as id from generate_series(1, 6)) as ids""", WireProperties.write(new BasicProperties()));
        return instance(trial);
    }

    private JdbcDeadLetters instance(Trial trial) {
        return new JdbcDeadLetters(
                new Participant("slow", "a", Set.of()),
                tables.database,
                sent -> {},
                trial,
                new JdbcDeadLetters.Settings(Duration.ofDays(30), 50, Privacy.NONE),
                clock);
    }

    @Test
    void a_bulk_redrive_continues_while_messages_are_handled_and_stops_when_none_is() throws Exception {
        try (var letters = sixDeadLetters(unused -> CompletableFuture.completedFuture(List.of()))) {
            UUID id = letters.redrive(Filter.PARKED, false, "operator").id();
            for (int handled : List.of(1, 2, 3, 4, 5)) {
                await().until(() -> letters.findRedrive(id).sent() == (handled == 1 ? 1 : 6));
                clock.advance(Duration.ofSeconds(40));
                tables.run("insert into inbox select id, now() from dead_letters where status = 'REDRIVEN' limit 1");
                await().until(() -> letters.findRedrive(id).handled() == handled);
            }
            assertThat(letters.findRedrive(id).status()).isEqualTo(Redrive.Status.RUNNING);

            clock.advance(Duration.ofSeconds(61));

            await().untilAsserted(() -> assertThat(letters.findRedrive(id).outcome())
                    .contains("1 messages were neither handled nor parked"));
        }
    }

    @Test
    void a_bulk_redrive_is_found_and_stopped_from_another_instance() throws Exception {
        try (var letters = sixDeadLetters(unused -> CompletableFuture.completedFuture(List.of()));
                var other = instance(unused -> CompletableFuture.completedFuture(List.of()))) {
            UUID id = letters.redrive(Filter.PARKED, false, "ann").id();
            await().until(() -> letters.findRedrive(id).sent() == 1);
            assertThatThrownBy(() -> other.redrive(Filter.PARKED, false, "bob")).hasMessageContaining(id.toString());

            other.stopRedrive(other.redrives(1).getFirst().id(), "bob");

            tables.run("insert into inbox select id, now() from dead_letters where status = 'REDRIVEN'");
            await().until(() -> letters.findRedrive(id).handled() == 1);
            await().during(Duration.ofMillis(500))
                    .until(() -> tables.count("dead_letters where status = 'PARKED'") == 5);
            assertThat(letters.findRedrive(id))
                    .returns(Redrive.Status.STOPPED, Redrive::status)
                    .returns("stopped by bob", Redrive::outcome);
        }
    }

    @Test
    void a_bulk_redrive_whose_instance_has_crashed_is_reported_as_stopped() throws Exception {
        tables.run("insert into redrives values (gen_random_uuid(), 'ann', 30, 1, 1, 'RUNNING', null, now(), now())");
        try (var letters = instance(unused -> CompletableFuture.completedFuture(List.of()))) {
            clock.advance(Duration.ofMinutes(3));

            assertThat(letters.redrives(1)).extracting(Redrive::outcome).containsExactly("its process ended");
        }
    }

    @Test
    void a_bulk_redrive_continues_one_at_a_time_if_the_forecast_of_several_times_out() throws Exception {
        var timingOut = new CompletableFuture<List<String>>() {
            @Override
            public List<String> get(long timeout, TimeUnit unit) throws TimeoutException {
                throw new TimeoutException();
            }
        };
        try (var letters =
                sixDeadLetters(tried -> tried.size() > 1 ? timingOut : CompletableFuture.completedFuture(List.of()))) {
            UUID id = letters.redrive(Filter.PARKED, false, "operator").id();
            await().until(() -> letters.findRedrive(id).sent() == 1);
            tables.run("update dead_letters set status = 'PARKED'");

            await().until(() -> {
                tables.run(
                        "insert into inbox select id, now() from dead_letters where status = 'REDRIVEN' on conflict do nothing");
                return letters.findRedrive(id).status() != Redrive.Status.RUNNING;
            });

            assertThat(letters.findRedrive(id).handled()).isEqualTo(5);
        }
    }
}
