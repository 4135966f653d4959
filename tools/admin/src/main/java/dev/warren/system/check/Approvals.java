package dev.warren.system.check;

import dev.warren.events.ApprovalEvent;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.util.List;

/** Compares what an order has stored about its approval with its events. Part of I3. */
final class Approvals {

    private Approvals() {}

    static void stored(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            List<Event> steps = facts.transitionsOf(order.id());
            if (steps.isEmpty()) {
                continue;
            }
            Event last = steps.getLast();
            found.equal("wait for approval of order", order.id(), isRequest(last), order.awaitsApproval());

            Event cause = facts.byId.get(last.cause());
            if (cause != null && cause.kind().equals(SagaTable.APPROVAL_REFUSED)) {
                found.equal("refusal code of order", order.id(), cause.reason(), order.refusalCode());
                found.equal("refusing approver of order", order.id(), cause.approver(), order.refusedBy());
            } else if (!hasTimedOut(order, steps)) {
                found.equal("refusal code of order", order.id(), null, order.refusalCode());
            }
        }
    }

    private static boolean hasTimedOut(Order order, List<Event> steps) {
        return ApprovalEvent.TIMEOUT.equals(order.refusalCode())
                && steps.size() > 1
                && isRequest(steps.get(steps.size() - 2))
                && steps.getLast().cause() == null;
    }

    private static boolean isRequest(Event event) {
        return event.kind().equals(SagaTable.APPROVAL_REQUESTED);
    }
}
