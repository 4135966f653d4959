package dev.warren.simulation.generated;

import static java.util.stream.Collectors.groupingBy;

import dev.warren.simulation.generated.Evidence.Kind;
import dev.warren.simulation.generated.Evidence.Received;
import dev.warren.simulation.generated.Evidence.Sent;
import java.util.List;

/** Checks which updates the requests, the compensations and the final event contain. */
record ContentChecks(Evidence evidence, Verdict verdict, boolean hasLostAlternatives) {

    void check() {
        checkAttempts();
        evidence.received(Kind.COMPENSATION).forEach(this::checkCompensation);
        checkOrder();
        checkLateBids();
        if (evidence.ending().completed() && evidence.plan().content() == Plan.Content.UPDATES) {
            evidence.received(Kind.REQUEST).filter(this::bindsTheData).forEach(this::checkAgreement);
        }
    }

    private void checkAttempts() {
        var byId = evidence.received().stream()
                .filter(it -> it.kind() != Kind.REMINDER)
                .collect(groupingBy(Received::id));
        for (List<Received> attempts : byId.values()) {
            Received first = attempts.getFirst();
            verdict.check(
                    Rule.ID_IS_USED_ONCE,
                    attempts.stream()
                            .allMatch(
                                    it -> it.kind() == first.kind() && it.step().equals(first.step())),
                    attempts);
            if (attempts.size() > 1) {
                verdict.check(
                        Rule.ATTEMPTS_ARE_EQUAL,
                        attempts.stream().allMatch(it -> it.content().equals(first.content())),
                        attempts);
            }
        }
    }

    /** Every update changes a request that contains the updates, and none changes another request. */
    private void checkCompensation(Received undo) {
        Part part = evidence.part(undo);
        if (evidence.plan().quotesUpdates(part)) {
            evidence.requests(undo.step())
                    .findFirst()
                    .ifPresent(request -> verdict.check(
                            Rule.COMPENSATION_FITS_REQUEST, undo.content().equals(request.content()), undo));
            return;
        }
        List<String> updates = evidence.ending().basket().updates();
        // A step that is given up is compensated while the saga continues to apply updates.
        boolean mayMissLast = part.shape() == Part.Shape.ALTERNATIVE || part.shape() == Part.Shape.CONTINUES_ON_TIMEOUT;
        var expected =
                mayMissLast ? updates.stream().limit(undo.content().size()).toList() : updates;
        if (!updates.isEmpty() || !undo.content().isEmpty()) {
            verdict.check(Rule.COMPENSATION_SEES_UPDATES, undo.content().equals(expected), undo);
        }
    }

    /** The ordered updates that an instance has applied are the first ones, unless some were rejected. */
    private void checkOrder() {
        List<String> updates = evidence.ending().basket().updates();
        var published = evidence.sent("Revised").map(Sent::value).toList();
        var applied = updates.stream().filter(published::contains).toList();
        boolean mayHaveGaps = evidence.plan().content() == Plan.Content.UPDATES;
        var expected = mayHaveGaps
                ? published.stream().filter(applied::contains).toList()
                : published.subList(0, Math.min(applied.size(), published.size()));
        if (!updates.isEmpty()) {
            verdict.check(
                    Rule.UPDATES_ARE_IN_ORDER,
                    updates.stream().distinct().count() == updates.size() && applied.equals(expected),
                    updates);
        }
    }

    private void checkLateBids() {
        Plan plan = evidence.plan();
        var later = evidence.requestsAfter(plan.biddingStage()).toList();
        if (!plan.has(Feature.LIMITED_UPDATE) || later.isEmpty()) {
            return;
        }
        var closedBy = later.getFirst().at().plus(DeadlineChecks.CLOCK_ERROR);
        evidence.sent("Bid").forEach(bid -> {
            boolean isLate = bid.publishedAt().isAfter(closedBy)
                    || later.stream()
                            .anyMatch(it -> plan.quotesUpdates(evidence.part(it))
                                    && !it.content().contains(bid.value()));
            if (isLate) {
                verdict.check(
                        Rule.LATE_UPDATE_IS_IGNORED,
                        !evidence.ending().basket().updates().contains(bid.value()),
                        bid);
            }
        });
    }

    /** An update is for the next iteration of a loop, and may follow a notification that leaves nothing to undo. */
    private boolean bindsTheData(Received request) {
        Part part = evidence.part(request);
        // The last release cannot compare an update with the request of a step that it has removed.
        boolean isRemoved = hasLostAlternatives
                && part.shape() == Part.Shape.ALTERNATIVE
                && !request.step().equals(part.name());
        return !isRemoved
                && evidence.effects().getOrDefault(request.step(), 0L) > 0
                && part.shape() != Part.Shape.LOOP
                && (part.isAnswered() || part.compensation() != Part.Compensation.NOT_NEEDED);
    }

    /** The steps before the bidding are not bound by a bid. */
    private void checkAgreement(Received request) {
        boolean precedesBidding =
                evidence.plan().stage(evidence.part(request)) < evidence.plan().biddingStage();
        var expected = evidence.ending().basket().updates().stream()
                .filter(it -> !(precedesBidding && it.startsWith("Bid")))
                .toList();
        verdict.check(Rule.DATA_AGREES_WITH_STEPS, request.content().equals(expected), request);
    }
}
