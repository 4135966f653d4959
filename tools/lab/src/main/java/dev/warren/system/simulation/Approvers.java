package dev.warren.system.simulation;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.ApprovalEvent.ApprovalGranted;
import dev.warren.events.ApprovalEvent.ApprovalRefused;
import dev.warren.events.OrderId;
import dev.warren.events.ShopEvents;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.saga.Approvals;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Two listed approvers and one on trial, which grant, refuse, repeat their answers, answer late or stay silent. They
 * have their own random stream, so they change nothing in a world without them.
 */
final class Approvers {

    private static final List<String> ALL = List.of("stock", "fraud", "on-trial");
    private static final Set<String> NEED_APPROVAL = Set.of("order.payment-requested", "order.confirmed");

    private record Answer(String approver, ApprovalEvent event, UUID request, Instant due) {}

    final Approvals setting;

    private final SplittableRandom random;
    private final List<Answer> unsent = new ArrayList<>();
    private int messagesRead;

    Approvers(SplittableRandom random) {
        this.random = random;
        this.setting = new Approvals("stock,fraud", Duration.ofMillis(200 + random.nextInt(10_000)));
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    /** Reads the new requests, and adds a step for each answer that is due. */
    void offer(Shop world, List<Runnable> steps) {
        Instant now = world.clock.instant();
        var published = world.broker.published();
        if (published.size() > messagesRead) {
            published.stream()
                    .skip(messagesRead)
                    .filter(message -> ShopEvents.isA(message.routingKey(), ApprovalEvent.ApprovalRequested.class))
                    .forEach(request -> ALL.forEach(approver -> decide(approver, request, now)));
            messagesRead = published.size();
        }
        for (Answer answer : unsent) {
            if (!answer.due().isAfter(now)) {
                steps.add(() -> send(answer, world));
            }
        }
    }

    private void decide(String approver, Message request, Instant now) {
        boolean isSilent = oneIn(12);
        if (isSilent) {
            return;
        }
        var order = new OrderId(UUID.fromString(request.properties().getCorrelationId()));
        ApprovalEvent event = oneIn(8)
                ? new ApprovalRefused(order, approver, "refused-by-" + approver)
                : new ApprovalGranted(order, approver);
        do {
            long delay =
                    oneIn(6) ? random.nextLong(2 * setting.approvalDeadline().toMillis()) : 0;
            unsent.add(new Answer(approver, event, request.id(), now.plusMillis(delay)));
        } while (oneIn(4));
    }

    /** Each repetition has a new id, so the inbox does not hide it from the saga. */
    private void send(Answer answer, Shop world) {
        unsent.remove(answer);
        Instant now = world.clock.instant();
        var publisher = new Participant(answer.approver(), "order-approval", Set.of());
        var event = new PublishedEvent(answer.event(), ChronoUnit.MICROS.between(Instant.EPOCH, now), now);
        Message message = new EventMessages<>(publisher, world.contracts.getFirst())
                .write(world.newId(), event, answer.request(), SpanContext.getInvalid());
        if (!world.broker.publish(message)) {
            unsent.add(new Answer(answer.approver(), answer.event(), answer.request(), now.plusSeconds(1)));
        }
    }

    boolean areDone() {
        return unsent.isEmpty();
    }

    /** Finds the orders that continued without a grant. The checker cannot, because no event lists the approvers. */
    List<Violation> missingGrants(List<Event> events) {
        var violations = new ArrayList<Violation>();
        for (Event step : events) {
            for (String approver : NEED_APPROVAL.contains(step.kind()) ? setting.approvers() : List.<String>of()) {
                if (events.stream().noneMatch(it -> isEarlierGrant(it, approver, step))) {
                    violations.add(new Violation(
                            Invariant.I4,
                            step.kind() + " of order",
                            step.subject().toString(),
                            "after a grant by " + approver,
                            "without it"));
                }
            }
        }
        return violations;
    }

    private static boolean isEarlierGrant(Event event, String approver, Event step) {
        return ShopEvents.isA(event.type(), ApprovalGranted.class)
                && approver.equals(event.approver())
                && event.subject().equals(step.subject())
                && !event.at().isAfter(step.at());
    }
}
