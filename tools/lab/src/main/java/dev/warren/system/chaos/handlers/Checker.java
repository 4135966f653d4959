package dev.warren.system.chaos.handlers;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;

import dev.warren.system.chaos.handlers.CallLog.Call;
import dev.warren.system.chaos.handlers.Evidence.DeadLetter;
import dev.warren.system.chaos.handlers.Evidence.Effect;
import dev.warren.system.chaos.handlers.Evidence.FollowUp;
import dev.warren.system.chaos.handlers.Evidence.Message;
import dev.warren.system.chaos.handlers.Violation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Computes from the script what a run must leave behind, and compares the evidence with it. It uses no engine code. */
final class Checker {

    private final Script script;
    private final Evidence evidence;
    private final List<Violation> violations = new ArrayList<>();

    private Checker(Script script, Evidence evidence) {
        this.script = script;
        this.evidence = evidence;
    }

    static List<Violation> check(Script script, Evidence evidence) {
        var checker = new Checker(script, evidence);
        checker.checkJobs();
        checker.checkFollowUps();
        checker.checkOrder();
        evidence.backlog().forEach((place, count) -> checker.report(Kind.BACKLOG_LEFT, count + " in " + place));
        return List.copyOf(checker.violations);
    }

    /** Returns a part of the reason with which the behavior fails, or empty if it must commit. */
    static Optional<String> failure(Behavior behavior) {
        return switch (behavior) {
            case SUCCEED, HANG, SET_INTERRUPT_FLAG, ROLL_BACK_TO_SAVEPOINT -> Optional.empty();
            case THROW_CHECKED -> Optional.of("scripted checked exception");
            case THROW_ERROR -> Optional.of("scripted error");
            case ALWAYS_FAIL -> Optional.of("scripted failure of every attempt");
            case SWALLOW_SQL_ERROR -> Optional.of("aborted");
            case ROLL_BACK_CONNECTION -> Optional.of("rolled back");
            case USE_MISSING_TABLE -> Optional.of("no_such_table");
        };
    }

    private void checkJobs() {
        var calls = evidence.calls().stream().collect(groupingBy(Call::job));
        var effects = evidence.effects().stream().collect(groupingBy(Effect::job));
        var letters = evidence.deadLetters().stream().collect(groupingBy(DeadLetter::job));
        Set<Job> committed = evidence.messages().stream()
                .flatMap(message -> Stream.of(HandlerKind.values()).map(handler -> new Job(message.number(), handler)))
                .collect(toCollection(LinkedHashSet::new));
        for (Job job : committed) {
            long last = lastAttempt(job);
            Optional<String> failure = failure(script.behavior(job, last));
            checkCalls(job, last, calls.getOrDefault(job, List.of()));
            if (job.handler().isTransactional()) {
                checkEffects(job, failure.isEmpty(), effects.getOrDefault(job, List.of()));
            } else if (failure.isEmpty()
                    && calls.getOrDefault(job, List.of()).stream().noneMatch(call -> call.attempt() >= last)) {
                report(Kind.EFFECT_LOST, job + " was not called for attempt " + last);
            }
            checkDeadLetters(job, failure, letters.getOrDefault(job, List.of()));
        }
        Stream.of(calls.keySet(), effects.keySet(), letters.keySet())
                .flatMap(Set::stream)
                .distinct()
                .filter(job -> !committed.contains(job))
                .forEach(job -> report(Kind.UNCOMMITTED_MESSAGE_DELIVERED, job.toString()));
    }

    /** Returns the first attempt that succeeds, or the last that the retries allow. */
    private long lastAttempt(Job job) {
        long attempt = 1;
        while (attempt < Script.ATTEMPTS
                && failure(script.behavior(job, attempt)).isPresent()) {
            attempt++;
        }
        return attempt;
    }

    private void checkCalls(Job job, long last, List<Call> calls) {
        long highest = calls.stream().mapToLong(Call::attempt).max().orElse(0);
        if (highest > last) {
            report(Kind.EXTRA_ATTEMPT, "%s reached attempt %s, expected %s".formatted(job, highest, last));
        }
        var ids = calls.stream().map(Call::messageId).distinct().toList();
        if (ids.size() > 1) {
            report(Kind.MESSAGE_ID_CHANGED, job + " had the ids " + ids);
        }
    }

    private void checkEffects(Job job, boolean mustCommit, List<Effect> effects) {
        if (mustCommit && effects.isEmpty()) {
            report(Kind.EFFECT_LOST, job.toString());
        }
        if (effects.size() > 1) {
            report(Kind.EFFECT_REPEATED, "%s has %s effects".formatted(job, effects.size()));
        }
        for (Effect effect : effects) {
            Behavior behavior = script.behavior(job, effect.attempt());
            if (failure(behavior).isPresent()) {
                report(Kind.FAILED_EFFECT_COMMITTED, "%s at attempt %s, %s".formatted(job, effect.attempt(), behavior));
            }
        }
    }

    private void checkDeadLetters(Job job, Optional<String> failure, List<DeadLetter> letters) {
        if (letters.size() > (failure.isPresent() ? 1 : 0)) {
            report(Kind.DEAD_LETTER_UNEXPECTED, letters.toString());
        } else if (failure.isPresent() && letters.isEmpty()) {
            report(Kind.DEAD_LETTER_MISSING, job.toString());
        } else if (failure.isPresent()) {
            DeadLetter letter = letters.getFirst();
            if (letter.attempts() != Script.ATTEMPTS || !letter.reason().contains(failure.get())) {
                report(
                        Kind.DEAD_LETTER_WRONG,
                        "%s, expected %s attempts and \"%s\"".formatted(letter, Script.ATTEMPTS, failure.get()));
            }
        }
    }

    private void checkFollowUps() {
        var handled = new HashMap<>(evidence.followUps().stream().collect(groupingBy(FollowUp::id)));
        for (Effect effect : evidence.effects()) {
            List<FollowUp> followUps = handled.remove(effect.followUp());
            if (followUps == null) {
                report(Kind.FOLLOW_UP_LOST, "%s of %s".formatted(effect.followUp(), effect.job()));
            } else if (followUps.size() > 1) {
                report(Kind.FOLLOW_UP_REPEATED, "%s of %s".formatted(effect.followUp(), effect.job()));
            } else if (followUps.getFirst().attempt() > 1) {
                report(Kind.EXTRA_ATTEMPT, followUps.getFirst() + ", expected attempt 1");
            }
        }
        handled.keySet().forEach(id -> report(Kind.ROLLED_BACK_FOLLOW_UP_DELIVERED, id.toString()));
    }

    private void checkOrder() {
        var positions = new HashMap<Long, Integer>();
        evidence.messages().forEach(message -> positions.putIfAbsent(message.number(), positions.size()));
        var latestBySubject = new HashMap<Long, Integer>();
        for (Effect effect : evidence.effects()) {
            Integer position = positions.get(effect.job().message());
            if (position != null && effect.job().handler() == HandlerKind.ORDERED) {
                Message message = evidence.messages().get(position);
                int latest = latestBySubject.merge(message.subject(), position, Math::max);
                if (latest > position) {
                    report(
                            Kind.OUT_OF_ORDER,
                            "%s was handled after %s"
                                    .formatted(message, evidence.messages().get(latest)));
                }
            }
        }
    }

    private void report(Kind kind, String detail) {
        violations.add(new Violation(kind, detail));
    }
}
