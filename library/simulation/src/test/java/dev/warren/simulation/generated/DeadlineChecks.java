package dev.warren.simulation.generated;

import dev.warren.simulation.generated.Evidence.Kind;
import dev.warren.simulation.generated.Evidence.Received;
import dev.warren.simulation.generated.Evidence.Sent;
import dev.warren.simulation.generated.Part.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that a message which reached the queue before a deadline was applied before it. It compares the latest time at
 * which the message can have arrived with the earliest time that the deadline can have had, so a slow machine leads to
 * fewer checks but to no fault.
 */
record DeadlineChecks(Evidence evidence, Verdict verdict) {

    /** Each process estimates the database's time from a round trip. */
    static final Duration CLOCK_ERROR = Duration.ofMillis(250);

    private static final Map<String, Feature> UPDATES = Map.of(
            "Repriced", Feature.UPDATE,
            "Revised", Feature.ORDERED_UPDATE,
            "Offered", Feature.STARTING_UPDATE,
            "Bid", Feature.LIMITED_UPDATE);

    void check() {
        for (Part part : evidence.plan().parts()) {
            if (part.isSleep() && (!part.isConditional() || evidence.terms().extra())) {
                checkSleep(part);
            } else if (part.action() == Action.COMMAND) {
                part.requests().forEach(it -> evidence.requests(it).findFirst().ifPresent(this::checkCommand));
            } else if (part.action() == Action.WAIT) {
                checkTimeout(part, part.name(), earliestBegin(part), evidence.sent("Arrived"));
            } else if (part.action() == Action.NO_TIMEOUT) {
                checkReminders(part, part.name(), earliestBegin(part), evidence.sent("Certain"));
            }
        }
    }

    private void checkSleep(Part sleep) {
        Plan plan = evidence.plan();
        int stage = plan.stage(sleep);
        Instant deadline = earliestEnd(sleep);
        var later = evidence.requestsAfter(stage).toList();
        var ending = evidence.ending();
        if (anyBefore(deadline, cancellations(sleep))) {
            verdict.check(Rule.CANCELLATION_BEATS_SLEEP, later.isEmpty() && !ending.completed(), sleep.name());
        }
        if (later.isEmpty() && !ending.completed()) {
            return;
        }
        boolean wasExtended = sleep.action() == Action.SLEEP_UNTIL
                && ending.basket().wasExtended()
                && anyBefore(deadline, evidence.sent("Extended"));
        Instant earliest =
                deadline.plus(wasExtended ? Order.EXTENSION : Duration.ZERO).minus(CLOCK_ERROR);
        Instant next = later.isEmpty() ? ending.at() : later.getFirst().at();
        verdict.check(Rule.NO_TIMER_IS_EARLY, next.isAfter(earliest), sleep.name());
        checkKeptBids(stage, deadline);
        for (Sent update : evidence.sent()) {
            Feature construct = UPDATES.get(update.kind());
            if (construct != null
                    && plan.has(construct)
                    && plan.content() != Plan.Content.UPDATES
                    && (construct != Feature.LIMITED_UPDATE || plan.biddingStage() == stage)
                    && anyBefore(deadline, Stream.of(update))) {
                boolean isApplied = ending.basket().updates().contains(update.value())
                        && later.stream()
                                .filter(it -> plan.quotesUpdates(evidence.part(it)))
                                .allMatch(it -> it.content().contains(update.value()));
                verdict.check(Rule.UPDATE_BEATS_SLEEP, isApplied, update.value() + " and " + sleep.name());
            }
        }
    }

    /** A bid from before the end of an earlier sleep waits for its step, also through the release that renames its class. */
    private void checkKeptBids(int sleep, Instant deadline) {
        Plan plan = evidence.plan();
        if (plan.has(Feature.LIMITED_UPDATE)
                && plan.biddingStage() > sleep
                && evidence.ending().completed()
                && plan.stages().get(plan.biddingStage()).getFirst().shape() != Part.Shape.LOOP) {
            evidence.sent("Bid")
                    .filter(it -> anyBefore(deadline, Stream.of(it)))
                    .filter(it -> plan.content() != Plan.Content.UPDATES)
                    .forEach(it -> verdict.check(
                            Rule.KEPT_UPDATE_IS_APPLIED,
                            evidence.ending().basket().updates().contains(it.value()),
                            it));
        }
    }

    private void checkCommand(Received command) {
        Part part = evidence.part(command);
        String receipt = Basket.receipt(evidence.plan().name(), command.step());
        List<Sent> answers = evidence.sent().stream()
                .filter(it -> it.value().equals(receipt))
                .toList();
        checkTimeout(part, command.step(), command.at(), answers.stream());
        // The participant may have handled a retry first, and a reminder counts from the first attempt.
        boolean isOnlyAttempt = part.retries() == 0
                && evidence.plan().stage(part) < evidence.plan().pivotStage();
        checkReminders(part, command.step(), isOnlyAttempt ? command.at() : earliestBegin(part), answers.stream());
        if (part.shape() == Part.Shape.ALTERNATIVE
                && command.step().equals(part.name())
                && anyBefore(
                        command.at().plus(Steps.TIMEOUT),
                        answers.stream().filter(it -> it.kind().startsWith("Done")))) {
            verdict.check(
                    Rule.MESSAGE_BEATS_TIMEOUT,
                    evidence.requests(part.requests().getLast()).findAny().isEmpty(),
                    "the alternative to " + part.name());
        }
    }

    private void checkTimeout(Part part, String step, Instant began, Stream<Sent> answers) {
        if (anyBefore(began.plus(Steps.TIMEOUT), Stream.concat(answers, cancellations(part)))) {
            var ending = evidence.ending();
            boolean timedOut = ending.basket().receipts().contains(Basket.timeout(step))
                    || (!ending.completed() && ending.failure().endsWith(Basket.timeout(step)));
            verdict.check(Rule.MESSAGE_BEATS_TIMEOUT, !timedOut, step);
        }
    }

    private void checkReminders(Part part, String step, Instant began, Stream<Sent> answers) {
        var reminders = evidence.received(Kind.REMINDER)
                .filter(it -> it.step().equals(step))
                .toList();
        if (part.reminds() && anyBefore(began.plus(Steps.REMINDER), Stream.concat(answers, cancellations(part)))) {
            verdict.check(Rule.MESSAGE_BEATS_REMINDER, reminders.isEmpty(), step);
        }
        for (Received reminder : reminders) {
            Instant due = began.plusMillis(Long.parseLong(reminder.content().getFirst()));
            verdict.check(
                    Rule.NO_TIMER_IS_EARLY,
                    reminders.size() == 1 && reminder.at().isAfter(due.minus(CLOCK_ERROR)),
                    reminder);
        }
    }

    /** Returns none for a step from the pivot on. */
    private Stream<Sent> cancellations(Part part) {
        return evidence.plan().stage(part) < evidence.plan().pivotStage() ? evidence.cancellations() : Stream.empty();
    }

    private Instant earliestEnd(Part sleep) {
        Instant from = sleep.action() == Action.SLEEP
                ? earliestBegin(sleep)
                : evidence.terms().orderedAt();
        return from.plus(evidence.terms().nap());
    }

    /** A step begins after the requests of the earlier ones, except for a call that arrives after it was given up. */
    private Instant earliestBegin(Part part) {
        Plan plan = evidence.plan();
        var requests = plan.parts().stream()
                .filter(it -> plan.stage(it) < plan.stage(part) && !(it.action() == Action.CALL && it.mayBeGivenUp()))
                .flatMap(it -> it.requests().stream())
                .flatMap(it -> evidence.requests(it).limit(1))
                .map(Received::at);
        return Stream.concat(requests, Stream.of(evidence.terms().orderedAt()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static boolean anyBefore(Instant deadline, Stream<Sent> messages) {
        return messages.anyMatch(it -> it.queuedBy().plus(CLOCK_ERROR).isBefore(deadline));
    }
}
