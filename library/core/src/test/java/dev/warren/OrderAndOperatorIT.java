package dev.warren;

import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Step;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first step is being retried while an operator gives up the second. The third must wait for the first. */
@Tag("slow")
class OrderAndOperatorIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean isFailing = true;

    OrderAndOperatorIT() throws SQLException {}

    @ParameterizedTest
    @ValueSource(strings = {"discard", "skip"})
    void an_event_that_is_given_up_before_its_turn_passes_its_wait_on(String action) throws Exception {
        Warren warren = workshop.start(workshop.service()
                .retries(Step.class, Retries.times(1_000, Duration.ofSeconds(1)))
                .handler(
                        "assembly",
                        Step.class,
                        it -> it.transactional((step, transaction) -> {
                            if (isFailing && step.number() == 1) {
                                throw new IllegalStateException("failure " + failures.incrementAndGet());
                            }
                            store(transaction, "step " + step.number());
                        })));
        workshop.publish(new Step("chair", 1));
        await().until(() -> failures.get() > 1);
        UUID first = UUID.fromString(workshop.texts("select right(predecessors, 36) from ordered_subjects")
                .getFirst());
        Sql.transact(workshop.database, transaction -> {
            warren.publish(transaction, new Step("chair", 2));
            // With another id, only the sweep sends it.
            String change = action.equals("skip")
                    ? "delete from outbox"
                    : "update outbox set id = gen_random_uuid(), body = 'unreadable', claimed_at = now() - interval '5 seconds'";
            return Sql.update(transaction, change + " where xmin = pg_current_xact_id()::xid");
        });
        workshop.publish(new Step("chair", 3));
        UUID second = await().until(() -> awaited(warren), it -> !it.isEmpty()).getFirst();

        if (action.equals("skip")) {
            warren.heldEvents().skip(second);
        } else {
            warren.deadLetters().discard(workshop.awaitDeadLetters(1).getFirst().id(), "unreadable", "alice");
        }

        await().until(() -> awaited(warren).contains(first) || !workshop.done().isEmpty());
        isFailing = false;
        assertThat(await().until(workshop::done, it -> it.size() == 2)).containsExactly("step 1", "step 3");
    }

    private static List<UUID> awaited(Warren warren) throws SQLException {
        return warren.heldEvents().awaited(10).stream()
                .map(HeldEvents.Awaited::event)
                .toList();
    }
}
