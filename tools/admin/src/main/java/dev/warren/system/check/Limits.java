package dev.warren.system.check;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long things may take in the checked run, and which rules apply to it.
 *
 * @param approvalDeadline null if it is unknown, and therefore not checked
 * @param slack how late a deadline may fire; outages that move deadlines count in
 * @param refund from a late capture to its refund, outages counted in
 * @param clocks how far two clocks may be apart: events closer than this have no order
 * @param cancellationWindow for how long a customer may cancel a confirmed order; null if it is unknown, and therefore
 *     not checked
 * @param isOneRelease whether this release has written all the evidence. Otherwise what earlier releases wrote is
 *     accepted too
 */
public record Limits(
        Duration creditDeadline,
        Duration paymentDeadline,
        @Nullable Duration approvalDeadline,
        Duration slack,
        Duration refund,
        Duration registry,
        Duration clocks,
        @Nullable Duration cancellationWindow,
        boolean isOneRelease) {

    /** The services' defaults, and one minute for everything that must happen promptly. */
    public static final Limits DEFAULT = new Limits(
            Duration.ofMinutes(5),
            Duration.ofMinutes(15),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofSeconds(1));

    /** For a real system, which keeps no record of the approval deadline that each order had. */
    public Limits(
            Duration creditDeadline,
            Duration paymentDeadline,
            Duration slack,
            Duration refund,
            Duration registry,
            Duration clocks) {
        this(creditDeadline, paymentDeadline, null, slack, refund, registry, clocks, null, false);
    }

    public Limits withDeadlines(Duration credit, Duration payment) {
        return new Limits(
                credit, payment, approvalDeadline, slack, refund, registry, clocks, cancellationWindow, isOneRelease);
    }

    /** Returns these limits for a system that only this release has run, with one cancellation window. */
    public Limits ofOneRelease(Duration window) {
        return new Limits(
                creditDeadline, paymentDeadline, approvalDeadline, slack, refund, registry, clocks, window, true);
    }

    /** Returns these limits, extended by the length of the outages. */
    public Limits withOutages(Duration outages) {
        return new Limits(
                creditDeadline,
                paymentDeadline,
                approvalDeadline,
                slack.plus(outages),
                refund.plus(outages),
                registry,
                clocks,
                cancellationWindow,
                isOneRelease);
    }

    /** Returns these limits with another clock tolerance. */
    public Limits withClocks(Duration apart) {
        return new Limits(
                creditDeadline,
                paymentDeadline,
                approvalDeadline,
                slack,
                refund,
                registry,
                apart,
                cancellationWindow,
                isOneRelease);
    }
}
