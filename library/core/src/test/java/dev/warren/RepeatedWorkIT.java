package dev.warren;

import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Step;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.DistributionSummary;
import java.sql.SQLException;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two instances do not repeat each other's work. */
@Tag("slow")
class RepeatedWorkIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private volatile boolean isFailing = true;

    RepeatedWorkIT() throws SQLException {}

    @Test
    void a_long_transaction_leaves_the_events_that_a_sweep_has_claimed_to_that_sweep() throws Exception {
        Warren warren = workshop.start(workshop.service().on(Job.class, (job, it) -> store(it, job.name())));

        warren.transact(transaction -> {
            warren.publish(transaction, new Job("claimed"));
            Sql.update(transaction, "update outbox set claimed_at = said_at + interval '1 minute'");
            warren.publish(transaction, new Job("own"));
            return Sql.select(transaction, "select pg_sleep(2)", row -> true);
        });

        assertThat(await().until(workshop::done, it -> it.contains("own"))).containsExactly("own");
    }

    @Test
    void two_instances_do_not_hold_the_released_events_of_a_subject_again() throws Exception {
        int steps = 100;
        Supplier<WarrenBuilder> service = () -> workshop.service().on(Step.class, (step, it) -> {
            if (isFailing) {
                throw new NonRetryableException("not yet");
            }
            store(it, "step " + step.number());
        });
        Warren warren = workshop.start(service.get());
        workshop.start(service.get());
        workshop.publish(IntStream.rangeClosed(0, steps)
                .mapToObj(i -> new Step("chair", i))
                .toArray());
        UUID letter = workshop.awaitDeadLetters(1).getFirst().id();
        await().until(() -> workshop.texts("select 1 from held_events").size() == steps);
        long before = transactions();

        isFailing = false;
        warren.deadLetters().redrive(letter, false, "alice");

        await().until(() -> workshop.done().size() == steps + 1);
        assertThat(transactions() - before).isBetween(steps / 2L, 2L * steps);
    }

    private long transactions() {
        return workshop.meters.get("warren.batch.size").summaries().stream()
                .mapToLong(DistributionSummary::count)
                .sum();
    }
}
