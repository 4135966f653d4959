package dev.warren.system.check;

import java.time.Duration;

/**
 * What is allowed in the checked run, above all how long things may take.
 *
 * @param slack how late a deadline may fire; outages that move deadlines count in
 * @param refund from a late capture to its refund, outages counted in
 * @param clocks how far two clocks may be apart: events closer than this have no order
 * @param unseenResends whether operators may have had orders repeat their requests, and no history tells of it
 */
public record Limits(
        Duration creditDeadline,
        Duration paymentDeadline,
        Duration slack,
        Duration refund,
        Duration registry,
        Duration clocks,
        boolean unseenResends) {

    public Limits(
            Duration creditDeadline,
            Duration paymentDeadline,
            Duration slack,
            Duration refund,
            Duration registry,
            Duration clocks) {
        this(creditDeadline, paymentDeadline, slack, refund, registry, clocks, false);
    }

    /** The services' defaults, and a minute for everything that must be soon. */
    public static final Limits DEFAULT = new Limits(
            Duration.ofMinutes(5),
            Duration.ofMinutes(15),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofSeconds(1));

    public Limits withDeadlines(Duration credit, Duration payment) {
        return new Limits(credit, payment, slack, refund, registry, clocks, unseenResends);
    }

    /** The same, with so much more time for everything that waits for what was away. */
    public Limits withOutages(Duration outages) {
        return new Limits(
                creditDeadline,
                paymentDeadline,
                slack.plus(outages),
                refund.plus(outages),
                registry,
                clocks,
                unseenResends);
    }

    /** The same, for clocks that may be apart by so much. */
    public Limits withClocks(Duration apart) {
        return new Limits(creditDeadline, paymentDeadline, slack, refund, registry, apart, unseenResends);
    }

    /** The same, for a system that people operate. */
    public Limits withUnseenResends() {
        return new Limits(creditDeadline, paymentDeadline, slack, refund, registry, clocks, true);
    }
}
