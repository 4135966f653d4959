package dev.warren.system.launcher;

import static java.util.Objects.requireNonNullElse;

import dev.warren.fixtures.EarlyStart;
import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.SystemTopology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ports that the options of {@code up} can move.
 *
 * @param firstService the other services follow it
 * @param mailbox the mail sink's HTTP port
 */
public record ChosenPorts(int firstService, int smtp, int mailbox) {

    public static final ChosenPorts DEFAULT = new ChosenPorts(SystemTopology.FIRST_PORT, 1025, 8025);

    /** Lower ports need root. */
    private static final int LOWEST = 1024;

    private static final int HIGHEST = 65_535;

    /** A port, the component that listens on it, and the option that moves it. */
    record Use(int port, String purpose, String option) {}

    /** Returns these ports, with each argument that is not null in place of its port. */
    public ChosenPorts with(
            @Nullable Integer newFirstService, @Nullable Integer newSmtp, @Nullable Integer newMailbox) {
        return new ChosenPorts(
                requireNonNullElse(newFirstService, firstService),
                requireNonNullElse(newSmtp, smtp),
                requireNonNullElse(newMailbox, mailbox));
    }

    /** Returns the port of the service's first instance. */
    public int of(Service service) {
        return firstService + service.place();
    }

    public String asOptions() {
        return "--port %s --smtp-port %s --mailbox-port %s".formatted(firstService, smtp, mailbox);
    }

    List<Use> uses(List<Service> services, boolean withMail) {
        Stream<Use> mail = Stream.of(
                new Use(smtp, "the mail sink (SMTP)", "--smtp-port"),
                new Use(mailbox, "the mail sink (HTTP)", "--mailbox-port"));
        return Stream.concat(
                        services.stream().map(it -> new Use(of(it), it.label(), "--port")),
                        withMail ? mail : Stream.empty())
                .toList();
    }

    /** @throws LocalException {@code BAD_OPTION} if a port is out of range, or two components would share one */
    public void requireValid(List<Service> services) {
        // The servers start at the same time as the services, so they could find such a port free and take it.
        var purposes = new HashMap<>(Map.of(
                EarlyStart.AMQP_PORT, "the broker",
                EarlyStart.MANAGEMENT_PORT, "the broker's management API",
                EarlyStart.DATABASE_PORT, "PostgreSQL"));
        purposes.put(StripePart.USUAL_PORT, "the " + StripePart.NAME);
        for (Use use : uses(services, true)) {
            if (use.port() < LOWEST || use.port() > HIGHEST) {
                throw new LocalException(
                        "BAD_OPTION",
                        "the port for %s must be %s..%s but would be %s. Choose another %s."
                                .formatted(use.purpose(), LOWEST, HIGHEST, use.port(), use.option()));
            }
            String other = purposes.put(use.port(), use.purpose());
            if (other != null) {
                throw new LocalException(
                        "BAD_OPTION",
                        "%s and %s would both use port %s. Choose another %s."
                                .formatted(other, use.purpose(), use.port(), use.option()));
            }
        }
    }

    /**
     * @param isRunning whether a part of the system runs, so that the ports can move only after {@code down}
     * @throws LocalException {@code PORT_IN_USE} with the options that move the taken ports
     */
    static void requireFree(List<Use> uses, boolean isRunning) {
        var purposes = new TreeMap<Integer, String>();
        uses.forEach(use -> purposes.put(use.port(), use.purpose()));
        PortHolder.requireFree(
                purposes,
                taken -> "%n  To use other ports instead, %sadd %s to ./warren up."
                        .formatted(
                                isRunning ? "run ./warren down and " : "",
                                uses.stream()
                                        .filter(use -> taken.contains(use.port()))
                                        .map(use -> use.option() + " PORT")
                                        .distinct()
                                        .collect(Collectors.joining(" "))));
    }
}
