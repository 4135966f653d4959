package dev.warren.system.admin;

import dev.warren.system.check.Limits;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.check.collect.Settled;
import dev.warren.system.check.collect.Shares;
import dev.warren.system.check.collect.UntaxedPrices;
import dev.warren.system.check.collect.Waits;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks that the running system's records are consistent. It writes nothing. */
@Command(
        name = "check",
        description = "Check that orders, credit, payments, messages and notifications are consistent, and list what"
                + " could not be checked. Orders that change during the check are left out, and an order that waits"
                + " for its customer, a bank or an approver is no violation. A late refund or deadline is listed, but"
                + " is no violation, because a pause or an outage causes the same.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:no violation was found",
            "1:a violation was found (it is listed on standard output), or the check could not run"
                    + " (an error is printed to standard error)"
        })
public final class CheckCommand extends WritingCommand {

    @Mixin
    private SystemOptions which;

    @Option(
            names = "--within",
            paramLabel = "SECONDS",
            defaultValue = "120",
            description = "Maximum time to wait for the system to become idle. In a busy shop, work that has made no"
                    + " progress for this long is a violation (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--quiet-for",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "How long the system must stay idle before the check starts. The broker's queue metrics"
                    + " lag by up to 5 seconds (default: ${DEFAULT-VALUE}).")
    private int interval;

    private long violations;

    @Override
    public Integer call() {
        var system = which.live();
        Settled settled = new Quiescence(system, Duration.ofSeconds(interval), true)
                .settle(
                        Duration.ofSeconds(seconds),
                        pending -> err().printf("Waiting at most %s s for pending work: %s%n", seconds, pending)
                                .flush());
        Waits waits = Waits.in(system);
        Limits limits = ChangedLimits.of(SettingsCommand.file(which.isCompose()));
        Shares.Outcome outcome = Shares.check(system, limits, settled, violation -> {
            if (!waits.explain(violation)) {
                report(violation);
            }
        });
        StripeCheck.run(system, which.isCompose(), this::report, out(), err());
        PrintWriter out = out();
        outcome.lost().forEach(order -> out.println("Lost by a restore: order " + order));
        if (waits.orders() > 0) {
            out.println("Orders that wait for a customer, a bank or an approver: " + waits.orders());
        }
        UntaxedPrices.report(system).forEach(out::println);
        outcome.unchecked().forEach(what -> out.println("Not checked: " + what));
        system.foreignQueues()
                .forEach(queue ->
                        out.println("Skipped a queue that does not belong to this system's services: " + queue));
        out.println("orders %s, violations %s".formatted(outcome.orders(), violations));
        return violations == 0 ? 0 : 1;
    }

    /** Nothing records when the system was paused or down, or which deadlines its environment has set. */
    private void report(Violation violation) {
        if (violation.isDelay()) {
            out().println("Delayed, which is expected after a pause or an outage: " + violation);
        } else if (violation.isEarlyDeadline()) {
            out().println("Early, which is expected if you have shortened the deadline: " + violation);
        } else {
            violations++;
            out().println(violation);
        }
    }
}
