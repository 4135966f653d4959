package dev.warren.system.check.collect;

import dev.warren.system.check.Invariant;
import dev.warren.system.check.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The orders that rightly wait for someone outside the shop, and the violations that state no more than that. */
public final class Waits {

    private final Map<String, Predicate<Violation>> byOrder = new HashMap<>();

    private Waits() {}

    public static Waits in(LiveSystem system) {
        var waits = new Waits();
        WaitingOrder.in(system).forEach(it -> waits.byOrder.put(it.id().toString(), WaitingOrder::explains));
        Predicate<Violation> unsettled = it -> WaitingOrder.pendingRefundExplains(it) || WaitingOrder.explains(it);
        WaitingOrder.cancelledAndWaitingForBank(system).forEach(id -> waits.byOrder.put(id.toString(), unsettled));
        WaitingOrder.cancelledAndDisputed(system)
                .forEach(id -> waits.byOrder.put(id.toString(), unsettled.or(Waits::isNotRefunded)));
        return waits;
    }

    /** payment-service refunds nothing while a dispute is open. */
    private static boolean isNotRefunded(Violation violation) {
        return violation.invariant() == Invariant.I8
                || violation.invariant() == Invariant.I5 && violation.what().startsWith("net amount");
    }

    public int orders() {
        return byOrder.size();
    }

    public boolean explain(Violation violation) {
        return byOrder.getOrDefault(violation.which(), it -> false).test(violation);
    }
}
