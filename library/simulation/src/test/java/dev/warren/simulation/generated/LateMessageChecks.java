package dev.warren.simulation.generated;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Checks that a message which was published after the end of a sleep was applied after it. Only a sleep that
 * {@code startSaga} begins has an end that the participants can know.
 */
record LateMessageChecks(Evidence evidence, Verdict verdict) {

    void check() {
        Plan plan = evidence.plan();
        Part sleep = plan.parts().getFirst();
        if (!sleep.isSleep()
                || plan.startsOnEvent()
                || (sleep.isConditional() && !evidence.terms().extra())) {
            return;
        }
        Instant latestEnd = evidence.sent(Evidence.STARTED)
                .findFirst()
                .orElseThrow()
                .publishedAt()
                .plus(evidence.terms().nap())
                .plus(plan.has(Feature.EXTENDING_UPDATE) ? Order.EXTENSION : Duration.ZERO)
                .plus(DeadlineChecks.CLOCK_ERROR);
        Part next = plan.parts().get(1);
        Stream.of("Repriced", "Revised", "Bid")
                .flatMap(evidence::sent)
                .filter(it -> it.publishedAt().isAfter(latestEnd))
                .forEach(it -> checkUpdate(it, next));

        var cancellations = evidence.cancellations().toList();
        boolean publishesAtOnce = !next.isConditional()
                && (next.action() == Part.Action.COMMAND || next.action() == Part.Action.NOTIFICATION);
        if (publishesAtOnce
                && !cancellations.isEmpty()
                && cancellations.stream()
                        .allMatch(it -> !it.kind().equals(Evidence.CANCEL_CALL)
                                && it.publishedAt().isAfter(latestEnd))) {
            verdict.check(
                    Rule.SLEEP_BEATS_CANCELLATION,
                    evidence.ending().completed()
                            || evidence.requestsAfter(0).findAny().isPresent(),
                    cancellations);
        }
    }

    private void checkUpdate(Evidence.Sent update, Part next) {
        Plan plan = evidence.plan();
        if (plan.stages().size() == 1 || (update.kind().equals("Bid") && plan.biddingStage() == 0)) {
            verdict.check(
                    Rule.SLEEP_BEATS_UPDATE,
                    !evidence.ending().basket().updates().contains(update.value()),
                    update);
        } else if (plan.quotesUpdates(next) && !next.isSleep()) {
            evidence.requests(next.requests().getFirst())
                    .limit(1)
                    .forEach(it ->
                            verdict.check(Rule.SLEEP_BEATS_UPDATE, !it.content().contains(update.value()), update));
        }
    }
}
