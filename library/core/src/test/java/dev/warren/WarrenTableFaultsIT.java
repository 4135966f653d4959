package dev.warren;

import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database accepts the test write, but rejects rows for Warren's own tables. */
@Tag("slow")
class WarrenTableFaultsIT {

    private final Workshop workshop = new Workshop();
    private final CountDownLatch gate = new CountDownLatch(1);

    WarrenTableFaultsIT() throws SQLException {}

    @AfterEach
    void close() throws InterruptedException {
        gate.countDown();
        workshop.close();
    }

    @Test
    void a_missing_privilege_on_the_inbox_is_an_outage_until_a_handler_can_be_called() throws Exception {
        Warren warren = workshop.start(workshop.service()
                .retries(Job.class, Retries.NONE)
                .on(Job.class, (job, transaction) -> {
                    Workshop.pass(gate);
                    store(transaction, job.name());
                }));
        workshop.execute("revoke insert on inbox from current_user");

        workshop.publish(Workshop.jobs(3));

        await().until(() -> parked() > 0 || !warren.health().get("database").equals("up"));
        assertThat(warren.health().get("database")).asString().contains("lacks a privilege", "inbox");
        workshop.execute("grant insert on inbox to current_user");
        await().until(() -> warren.health().get("database").equals("up"));
        gate.countDown();
        await().until(() -> workshop.done().size() == 3);
        assertThat(parked()).isZero();
    }

    @Test
    void a_dead_letter_that_cannot_be_stored_does_not_hold_back_the_others() throws Exception {
        workshop.start(workshop.service().on(Job.class, (job, transaction) -> {
            throw new NonRetryableException(job.name());
        }));
        workshop.execute("create sequence rejections");
        workshop.execute("""
                create function reject() returns trigger language plpgsql as $$ begin
                    if new.reason like '%faulty%' then
                        perform nextval('rejections');
                        raise unique_violation;
                    end if;
                    return new;
                end $$""");
        workshop.execute("create trigger reject before insert on dead_letters for each row execute function reject()");
        workshop.publish(new Job("faulty"));
        // The pause after each rejection is now long enough for the next dead letter to join the batch.
        await().until(() -> !workshop.texts("select 1 from rejections where last_value >= 4")
                .isEmpty());

        workshop.publish(new Job("healthy"));

        assertThat(workshop.awaitDeadLetters(1).getFirst().reason()).contains("healthy");
        workshop.execute("drop trigger reject on dead_letters");
        workshop.awaitDeadLetters(2);
    }

    private double parked() {
        return workshop.meters.get("warren.messages.parked").counter().count();
    }
}
