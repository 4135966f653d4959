package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.check.Checker;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Traffic.Poison;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Collector;
import dev.warren.system.check.collect.Interference;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.check.collect.PartialEvidence;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** What must hold of a rig once everything is quiet: whatever the checker can tell without the clients' own history. */
public final class Audit {

    private static final Duration REST = Duration.ofSeconds(120);

    private static final Duration INTERVAL = Broker.FIGURES_AGE;

    /** As many as notification-service has on the way at a time: its process or its database may end with all of them accepted. */
    private static final int MAILS_AT_A_TIME = 8;

    private Audit() {}

    /** Waits until the rig is quiet and then expects no violation, and every accepted order among those that are there. */
    public static void of(Rig rig, Collection<String> accepted) {
        expectAll(accepted, evidence(rig));
    }

    /**
     * The same for a shared rig. It checks only the users of the accepted orders, with all their orders.
     * {@link ParkedMessageIT} audits the whole shared rig after all callers of this method.
     */
    public static void ofOwnOrders(Rig rig, Collection<String> accepted) {
        Set<UUID> orders = accepted.stream().map(UUID::fromString).collect(Collectors.toSet());
        // An order's id begins with the time at which it was placed.
        Instant first = Instant.ofEpochMilli(Collections.min(orders).getMostSignificantBits() >>> 16);
        awaitQuiet(rig);
        expectAll(accepted, PartialEvidence.ofCustomers(collector(rig), orders, first));
    }

    /** What is wrong once the rig is quiet, if these messages are known to be bad. */
    static List<Violation> violations(Rig rig, Poison... known) {
        return Checker.check(evidence(rig, known));
    }

    private static Evidence evidence(Rig rig, Poison... known) {
        awaitQuiet(rig);
        return collector(rig, known).collect(Optional.empty(), Optional.empty());
    }

    private static Collector collector(Rig rig, Poison... known) {
        int unrecorded = rig.interruptions("notification-service") * MAILS_AT_A_TIME;
        return new Collector(
                rig.live(), Limits.DEFAULT, new Interference(List.of(known), Set.of(), unrecorded, List.of()));
    }

    public static void awaitQuiet(Rig rig) {
        awaitQuiet(rig.live(), INTERVAL);
    }

    /**
     * The same of a system that is not a rig, without its mails.
     *
     * @param interval how old its broker's figures may be
     */
    static void of(LiveSystem system, Duration interval, Collection<String> accepted) {
        awaitQuiet(system, interval);
        var collector = new Collector(system, Limits.DEFAULT, Interference.NONE);
        expectAll(accepted, PartialEvidence.withoutMails(collector.collect(Optional.empty(), Optional.empty())));
    }

    private static void awaitQuiet(LiveSystem system, Duration interval) {
        assertThat(new Quiescence(system, interval).await(REST)).isEmpty();
    }

    private static void expectAll(Collection<String> accepted, Evidence evidence) {
        assertThat(accepted).as("ids of accepted orders").doesNotHaveDuplicates();
        assertThat(Checker.check(evidence)).isEmpty();
        assertThat(evidence.books().orders())
                .extracting(order -> order.id().toString())
                .containsAll(accepted);
    }
}
