package dev.warren.system.chaos.handlers;

import static dev.warren.system.chaos.handlers.HandlerKind.BATCHED;
import static dev.warren.system.chaos.handlers.HandlerKind.DEFAULT;
import static dev.warren.system.chaos.handlers.HandlerKind.NON_TRANSACTIONAL;
import static dev.warren.system.chaos.handlers.HandlerKind.ORDERED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.chaos.handlers.CallLog.Call;
import dev.warren.system.chaos.handlers.Evidence.DeadLetter;
import dev.warren.system.chaos.handlers.Evidence.Effect;
import dev.warren.system.chaos.handlers.Evidence.FollowUp;
import dev.warren.system.chaos.handlers.Evidence.Message;
import dev.warren.system.chaos.handlers.Violation.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test damages the evidence of a correct run in one way. */
class CheckerTest {

    private static final Script SCRIPT = new Script(1);
    private static final int MESSAGES = 200;

    private final List<Message> messages = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final List<FollowUp> followUps = new ArrayList<>();
    private final List<DeadLetter> deadLetters = new ArrayList<>();
    private final Map<String, Long> backlog = new HashMap<>();

    @BeforeEach
    void recordACorrectRun() {
        for (long number = 0; number < MESSAGES; number++) {
            messages.add(new Message(number, number % 2));
            for (HandlerKind handler : HandlerKind.values()) {
                handle(new Job(number, handler));
            }
        }
    }

    @Test
    void a_correct_run_with_every_behavior_has_no_violation() {
        assertThat(calls).map(Call::behavior).contains(Behavior.values());
        assertThat(violations()).isEmpty();
    }

    @Test
    void repeated_calls_are_allowed() {
        calls.addAll(List.copyOf(calls));

        assertThat(violations()).isEmpty();
    }

    @Test
    void a_lost_effect_is_reported() {
        Effect lost = effect(healthy(BATCHED));
        effects.remove(lost);
        followUps.removeIf(it -> it.id().equals(lost.followUp()));

        assertThat(violations()).containsExactly(Kind.EFFECT_LOST);
    }

    @Test
    void a_repeated_effect_is_reported() {
        commit(healthy(DEFAULT), 1);

        assertThat(violations()).containsExactly(Kind.EFFECT_REPEATED);
    }

    @Test
    void the_effect_of_a_failed_attempt_is_reported() {
        commit(deadLetter(DEFAULT).job(), 1);

        assertThat(violations()).containsExactly(Kind.FAILED_EFFECT_COMMITTED);
    }

    @Test
    void a_delivered_message_that_was_not_committed_is_reported() {
        handle(new Job(MESSAGES, NON_TRANSACTIONAL));

        assertThat(violations()).containsExactly(Kind.UNCOMMITTED_MESSAGE_DELIVERED);
    }

    @Test
    void a_non_transactional_handler_that_was_never_called_is_reported() {
        Job job = healthy(NON_TRANSACTIONAL);
        calls.removeIf(call -> call.job().equals(job));

        assertThat(violations()).containsExactly(Kind.EFFECT_LOST);
    }

    @Test
    void a_second_message_id_is_reported() {
        calls.add(new Call(healthy(NON_TRANSACTIONAL), 1, UUID.randomUUID(), Behavior.SUCCEED));

        assertThat(violations()).containsExactly(Kind.MESSAGE_ID_CHANGED);
    }

    @Test
    void an_attempt_counted_against_a_healthy_message_is_reported() {
        Job job = healthy(BATCHED);
        calls.add(new Call(job, 2, messageId(job), SCRIPT.behavior(job, 2)));

        assertThat(violations()).containsExactly(Kind.EXTRA_ATTEMPT);
    }

    @Test
    void an_attempt_counted_against_a_follow_up_is_reported() {
        followUps.set(0, new FollowUp(followUps.getFirst().id(), 2));

        assertThat(violations()).containsExactly(Kind.EXTRA_ATTEMPT);
    }

    @Test
    void a_missing_dead_letter_is_reported() {
        deadLetters.remove(deadLetter(ORDERED));

        assertThat(violations()).containsExactly(Kind.DEAD_LETTER_MISSING);
    }

    @Test
    void a_dead_letter_of_a_healthy_message_and_a_second_dead_letter_are_reported() {
        deadLetters.add(new DeadLetter(healthy(DEFAULT), Script.ATTEMPTS, "a neighbor failed"));
        deadLetters.add(deadLetter(BATCHED));

        assertThat(violations()).containsExactly(Kind.DEAD_LETTER_UNEXPECTED, Kind.DEAD_LETTER_UNEXPECTED);
    }

    @Test
    void dead_letters_with_other_attempts_or_another_reason_are_reported() {
        DeadLetter early = deadLetter(DEFAULT);
        DeadLetter misnamed = deadLetter(BATCHED);
        Collections.replaceAll(deadLetters, early, new DeadLetter(early.job(), 1, early.reason()));
        Collections.replaceAll(deadLetters, misnamed, new DeadLetter(misnamed.job(), Script.ATTEMPTS, "an outage"));

        assertThat(violations()).containsExactly(Kind.DEAD_LETTER_WRONG, Kind.DEAD_LETTER_WRONG);
    }

    @Test
    void a_lost_follow_up_is_reported() {
        followUps.removeFirst();

        assertThat(violations()).containsExactly(Kind.FOLLOW_UP_LOST);
    }

    @Test
    void a_repeated_follow_up_is_reported() {
        followUps.add(followUps.getFirst());

        assertThat(violations()).containsExactly(Kind.FOLLOW_UP_REPEATED);
    }

    @Test
    void a_delivered_follow_up_that_was_rolled_back_is_reported() {
        followUps.add(new FollowUp(UUID.randomUUID(), 1));

        assertThat(violations()).containsExactly(Kind.ROLLED_BACK_FOLLOW_UP_DELIVERED);
    }

    @Test
    void an_ordered_event_handled_after_its_successors_is_reported() {
        Effect late = effect(healthy(ORDERED));
        effects.remove(late);
        effects.add(late);

        assertThat(violations()).containsExactly(Kind.OUT_OF_ORDER);
    }

    @Test
    void other_subjects_and_other_handlers_may_be_in_any_order() {
        var moved = effects.stream()
                .filter(it -> it.job().handler() != ORDERED || it.job().message() % 2 == 0)
                .toList();
        effects.removeAll(moved);
        effects.addAll(
                moved.stream().filter(it -> it.job().handler() == ORDERED).toList());
        effects.addAll(moved.reversed().stream()
                .filter(it -> it.job().handler() != ORDERED)
                .toList());

        assertThat(violations()).isEmpty();
    }

    @Test
    void a_backlog_is_reported() {
        backlog.put("held_events", 3L);

        assertThat(violations()).containsExactly(Kind.BACKLOG_LEFT);
    }

    private List<Kind> violations() {
        return Checker.check(SCRIPT, new Evidence(messages, calls, effects, followUps, deadLetters, backlog)).stream()
                .map(Violation::kind)
                .toList();
    }

    private void handle(Job job) {
        for (long attempt = 1; attempt <= Script.ATTEMPTS; attempt++) {
            Behavior behavior = SCRIPT.behavior(job, attempt);
            calls.add(new Call(job, attempt, messageId(job), behavior));
            var failure = Checker.failure(behavior);
            if (failure.isEmpty()) {
                if (job.handler().isTransactional()) {
                    commit(job, attempt);
                }
                return;
            }
            if (attempt == Script.ATTEMPTS) {
                deadLetters.add(new DeadLetter(job, attempt, failure.get()));
            }
        }
    }

    private void commit(Job job, long attempt) {
        var followUp = UUID.randomUUID();
        effects.add(new Effect(job, attempt, followUp));
        followUps.add(new FollowUp(followUp, 1));
    }

    private static UUID messageId(Job job) {
        return new UUID(0, job.message());
    }

    private Job healthy(HandlerKind handler) {
        return calls.stream()
                .filter(it -> it.job().handler() == handler && it.attempt() == 1 && it.behavior() == Behavior.SUCCEED)
                .findFirst()
                .orElseThrow()
                .job();
    }

    private Effect effect(Job job) {
        return effects.stream().filter(it -> it.job().equals(job)).findFirst().orElseThrow();
    }

    private DeadLetter deadLetter(HandlerKind handler) {
        return deadLetters.stream()
                .filter(it -> it.job().handler() == handler)
                .findFirst()
                .orElseThrow();
    }
}
