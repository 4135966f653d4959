package dev.warren.system.commands;

import dev.warren.system.check.Invariant;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.check.collect.Shares;
import dev.warren.system.check.collect.WaitingOrder;
import dev.warren.system.launcher.Home;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks the running system's books against each other. Writes nothing. */
@Command(
        name = "check",
        description = "Wait until the system is idle, then check that orders, credit, payments, messages"
                + " and notifications are consistent. A late refund or deadline is listed, but is no violation,"
                + " because a pause or an outage causes the same.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:no violation was found",
            "1:a violation was found (it is listed on standard output), or the check could not run"
                    + " (an error is printed to standard error)"
        })
public final class CheckCommand extends WritingCommand {

    @Mixin
    private Which which;

    @Option(
            names = "--within",
            paramLabel = "SECONDS",
            defaultValue = "120",
            description = "Maximum time to wait for the system to become idle (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--quiet-for",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "How long the system must stay idle before the check starts. The broker's queue metrics"
                    + " lag by up to 5 seconds (default: ${DEFAULT-VALUE}).")
    private int interval;

    @Option(
            names = "--allow-waiting",
            description =
                    "List the orders that wait for a customer or a bank within their deadline, or for a pending refund, and neither wait"
                            + " for them nor count them as violations. Use it in a live shop.")
    private boolean allowsWaiting;

    @Override
    public Integer call() {
        var system = which.live();
        PrintWriter out = out();
        var violations = new AtomicLong();
        boolean lacksBooks = system.stripe().get().isEmpty()
                && system.count(
                                "payment-service",
                                "select count(*) from payments where starts_with(capture_reference, 'pi_')")
                        > 0;
        List<Invariant> untold = lacksBooks ? List.of(Invariant.I5, Invariant.I6, Invariant.I8) : List.of();
        untold.forEach(it ->
                out.println("%s was not checked, because the check cannot read Stripe's records. The invariant: %s"
                        .formatted(it, it.text())));
        Consumer<Violation> found = violation -> {
            if (untold.contains(violation.invariant())) {
                return;
            }
            // Nothing records when the system was paused or down, so a delay is no proof of a fault.
            if (violation.isDelay()) {
                out.println("Delayed, which is expected after a pause or an outage: " + violation);
                return;
            }
            violations.incrementAndGet();
            out.println(violation);
        };
        new Quiescence(system, Duration.ofSeconds(interval), allowsWaiting)
                .await(
                        Duration.ofSeconds(seconds),
                        pending -> err().printf("Waiting at most %s s for pending work: %s%n", seconds, pending)
                                .flush())
                .forEach(found);
        List<WaitingOrder> waiting = WaitingOrder.in(system);
        Set<String> allowed = new HashSet<>();
        Set<String> refunding = new HashSet<>();
        if (allowsWaiting) {
            for (UUID order : WaitingOrder.withPendingRefund(system)) {
                out.println("Order %s waits for the bank to complete a refund".formatted(order));
            }
            WaitingOrder.cancelledWithPendingRefund(system).forEach(order -> refunding.add(order.toString()));
            for (WaitingOrder order : waiting) {
                out.println(
                        "Order %s waits for the %s until %s".formatted(order.id(), order.party(), order.deadline()));
                allowed.add(order.id().toString());
            }
        }
        Shares.Outcome outcome =
                Shares.check(system, ChangedLimits.of(Home.here().settings(which.isCompose())), violation -> {
                    boolean isAllowed = (allowed.contains(violation.which()) && WaitingOrder.explains(violation))
                            || (refunding.contains(violation.which()) && WaitingOrder.pendingRefundExplains(violation));
                    if (!isAllowed) {
                        found.accept(violation);
                    }
                });
        outcome.unknown()
                .forEach((invariant, lacks) ->
                        out.println("%s was not fully checked, because it needs %s. The invariant: %s"
                                .formatted(invariant, lacks, invariant.text())));
        system.foreignQueues()
                .forEach(queue ->
                        out.println("Skipped a queue that does not belong to this system's services: " + queue));
        if (!allowsWaiting && !waiting.isEmpty()) {
            err().println(
                            "Orders that wait for a customer or a bank: %s. To list them instead of counting them, add --allow-waiting."
                                    .formatted(waiting.size()));
        }
        out.println("orders %s, violations %s".formatted(outcome.orders(), violations.get()));
        return violations.get() == 0 ? 0 : 1;
    }
}
