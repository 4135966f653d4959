package dev.warren.system.chaos;

import dev.warren.system.chaos.Schedule.Planned;
import dev.warren.system.check.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The faults, the load and the settings of a run of the shop. Immutable.
 *
 * @param schedule sequences of faults, which are applied concurrently with each other
 * @param environment the services' settings. They shorten timers, so that these expire within a run
 * @param limits what the checker allows without outages
 * @param idle how long the shop must be idle before each of the two consistency checks
 */
record Plan(
        long seed,
        List<List<Planned>> schedule,
        Load load,
        Map<String, String> environment,
        Limits limits,
        Duration idle) {

    private static final Limits LIMITS = Limits.DEFAULT.ofOneRelease(Duration.ZERO);

    /**
     * The requests that the shop receives.
     *
     * @param orders the number of customers, each with one order, or {@link #UNTIL_LAST_FAULT}
     * @param warmUp how many of them come before the faults, to measure the services' normal use of resources; may be 0
     * @param interval the time between two customers
     * @param maxCustomers the limit of concurrent customers
     * @param retryFor how long a customer repeats a request without a response. After that, it is repeated at the end
     * @param hasStaff whether orders are also shipped, returned, refunded and, at Stripe, disputed
     */
    record Load(int orders, int warmUp, Duration interval, int maxCustomers, Duration retryFor, boolean hasStaff) {
        static final int UNTIL_LAST_FAULT = 0;
    }

    /**
     * Plans one fault after the other, under a constant load that they do not slow down.
     *
     * @param atLeast how long orders are placed, unless the faults take longer
     */
    static Plan chaos(long seed, List<Planned> faults, int orders, int warmUp, Duration atLeast, Duration idle) {
        Duration end = Schedule.end(faults);
        Duration interval = (end.compareTo(atLeast) > 0 ? end : atLeast).dividedBy(orders - warmUp);
        return new Plan(
                seed,
                List.of(faults),
                new Load(orders, warmUp, interval, Integer.MAX_VALUE, Duration.ZERO, true),
                Map.of("RABBITMQ_REQUESTED_HEARTBEAT", "4", "MESSAGING_BINDINGS_INTERVAL", "2s"),
                LIMITS,
                idle);
    }

    /**
     * Plans crashes of all services at once. The shop is down for most of that time, so customers would pile up without
     * a limit. They retry for long, because a service with a backlog may crash at several starts before it responds.
     */
    static Plan crashMatrix(long seed, int times, Duration idle) {
        Duration credit = Duration.ofSeconds(30);
        Duration payment = Duration.ofSeconds(4);
        return new Plan(
                seed,
                Crash.schedule(times, seed).stream().map(Plan::numbered).toList(),
                new Load(Load.UNTIL_LAST_FAULT, 0, Duration.ofMillis(100), 16, Duration.ofHours(1), false),
                Map.of(
                        "ORDERS_CREDIT_DEADLINE", credit.toMillis() + "ms",
                        "ORDERS_PAYMENT_DEADLINE", payment.toMillis() + "ms"),
                LIMITS.withDeadlines(credit, payment),
                idle);
    }

    private static List<Planned> numbered(List<Crash> crashes) {
        return IntStream.range(0, crashes.size())
                .mapToObj(i -> new Planned(
                        i + 1, Duration.ZERO, Kind.CRASH, crashes.get(i).toString(), Duration.ZERO))
                .toList();
    }

    boolean endsSequence(Planned fault) {
        return schedule.stream().anyMatch(sequence -> sequence.getLast().equals(fault));
    }
}
