package dev.warren;

import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Charged;
import dev.warren.Orders.Declined;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Updates and cancellations from both sides of the end of a sleep wait in the queue together. */
@Tag("slow")
class LateMessagesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    LateMessagesIT() throws SQLException {}

    record Poll(String id, Instant closes, List<Integer> votes) {
        Poll with(Vote vote) {
            return new Poll(
                    id,
                    closes,
                    Stream.concat(votes.stream(), Stream.of(vote.number())).toList());
        }
    }

    @Event("workshop.opened.v1")
    record Opened(String poll, Instant closes) {}

    @Event("workshop.vote.v1")
    record Vote(String poll, int number) {}

    private static final SagaDefinition<Poll> POLL = SagaDefinition.of("poll", Poll.class, Poll::id)
            .startsOn(Opened.class, it -> new Poll(it.poll(), it.closes(), List.of()))
            .cancelsOn(Declined.class)
            .sleepUntil("open", Poll::closes);

    private static StepBuilder<Poll> count(StepBuilder<Poll> step) {
        return step.publish(Note.class, it -> new Note("counted " + it.votes()));
    }

    /** Publishes the start and vote 0 before the poll closes, and the late events after it. */
    private Warren run(SagaDefinition<Poll> saga, Stream<?> late) throws Exception {
        Warren warren = workshop.start(service(workshop, saga)
                .publishes(Opened.class, Vote.class)
                .on(Note.class, (it, transaction) -> Workshop.store(transaction, it.name())));
        warren.pause("saga.poll");
        Instant closes = Instant.now().plusSeconds(4);
        workshop.publish(new Opened("p", closes), new Vote("p", 0));
        await().until(() -> Instant.now().isAfter(closes.plusSeconds(1)));
        workshop.publish(late.toArray());
        await().until(() -> workshop.texts("select id from outbox").isEmpty());
        warren.resume("saga.poll");
        return warren;
    }

    private static Stream<Vote> votes(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(it -> new Vote("p", it));
    }

    @Test
    void late_updates_follow_the_next_step_and_keep_their_order() throws Exception {
        Warren warren = run(
                POLL.step("count", LateMessagesIT::count)
                        .sleep("archive", ofDays(1))
                        .updatesOn(Vote.class, Poll::with),
                votes(8));

        warren.awaitIdle(Await.LIMIT);
        assertThat(awaitPosition(warren, "poll", "p", "RUNNING archive").data()).contains("[0,1,2,3,4,5,6,7,8]");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("counted [0]"));
    }

    @Test
    void neither_a_late_cancellation_nor_more_late_updates_than_an_instance_keeps_count() throws Exception {
        Warren warren = run(
                POLL.step("count", LateMessagesIT::count).updatesOn(Vote.class, Poll::with, "open"),
                Stream.concat(votes(105), Stream.of(new Declined("p"))));

        awaitPosition(warren, "poll", "p", "COMPLETED");
        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.done()).containsExactly("counted [0]");
        assertThat(workshop.texts("select id from dead_letters")).isEmpty();
    }

    @Test
    void a_later_reply_overtakes_neither_a_late_update_nor_a_late_cancellation() throws Exception {
        Warren warren = run(
                POLL.step("count", LateMessagesIT::count)
                        .step("paid", s -> s.completesOn(Charged.class).noTimeout())
                        .updatesOn(Vote.class, Poll::with),
                Stream.of(new Vote("p", 1), new Declined("p"), new Vote("p", 2), new Charged("p", "")));

        assertThat(awaitPosition(warren, "poll", "p", "COMPENSATED").data()).contains("[0,1]");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("counted [0]"));
    }

    @Test
    void a_late_reply_ends_the_saga_before_the_messages_that_follow_it() throws Exception {
        Warren warren = run(
                POLL.step("paid", s -> s.completesOn(Charged.class).noTimeout()).updatesOn(Vote.class, Poll::with),
                Stream.of(new Vote("p", 1), new Charged("p", ""), new Vote("p", 2), new Declined("p")));

        assertThat(awaitPosition(warren, "poll", "p", "COMPLETED").data()).contains("[0,1]");
    }

    @Test
    void a_kept_update_that_fails_becomes_a_dead_letter_that_can_be_redriven() throws Exception {
        var calls = new AtomicInteger();
        // The calls are for vote 0, and then for vote 1 after the sleep.
        Warren warren = run(
                POLL.sleep("archive", ofDays(1)).updatesOn(Vote.class, (poll, vote) -> {
                    if (calls.incrementAndGet() == 2) {
                        throw new IllegalStateException("not now");
                    }
                    return poll.with(vote);
                }),
                votes(1));

        var letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.reason()).contains("after its sleep: not now");
        warren.deadLetters().redrive(letter.id(), false, "operator");

        await().untilAsserted(() ->
                assertThat(Orders.find(warren, "poll", "p").data()).contains("[0,1]"));
    }

    @Test
    void a_late_update_that_contradicts_the_next_step_becomes_a_dead_letter() throws Exception {
        run(
                POLL.sleepUntil("grace", it -> it.closes().plusMillis(1))
                        .step("count", s -> count(s).completesOn(Charged.class).timeout(ofDays(1)))
                        .updatesOn(Vote.class, Poll::with),
                votes(1));

        assertThat(workshop.awaitDeadLetters(1).getFirst().reason()).contains("cannot apply Vote");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("counted [0]"));
    }

    @Test
    void a_late_reply_that_its_function_rejects_becomes_a_dead_letter_and_changes_nothing() throws Exception {
        Warren warren = run(
                POLL.step(
                                "paid",
                                s -> s.completesOn(Charged.class, (poll, charged) -> {
                                            if (charged.equals(new Charged("p", "forged"))) {
                                                poll.votes().add(9);
                                                throw new NonRetryableException("forged receipt");
                                            }
                                            return poll;
                                        })
                                        .noTimeout())
                        .updatesOn(
                                Vote.class,
                                (poll, vote) -> new Poll(
                                        poll.id(),
                                        poll.closes(),
                                        new ArrayList<>(poll.with(vote).votes()))),
                Stream.of(new Charged("p", "forged"), new Charged("p", "")));

        assertThat(awaitPosition(warren, "poll", "p", "COMPLETED").data()).contains("[0]");
        assertThat(workshop.awaitDeadLetters(1).getFirst().reason()).contains("forged receipt");
    }
}
