package dev.warren.system.launcher;

import static java.util.Objects.requireNonNullElse;

import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.DescribedService;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides the value of {@code ORDERS_APPROVALS} for a start, so that no approver is skipped by mistake. */
public final class Approvers {
    public static final String VARIABLE = "ORDERS_APPROVALS";

    private Approvers() {}

    /**
     * Returns the environment with the value of the previous start, unless it has its own.
     *
     * @param removed the services that leave the shop. Every order would wait in vain for one that stayed listed
     * @throws LocalException {@code APPROVER_NOT_LISTED} or {@code APPROVALS_UNKNOWN}
     */
    public static Map<String, String> environment(
            Map<String, String> given, PreviousStart previous, List<Service> guests, List<String> removed) {
        if (given.containsKey(VARIABLE)) {
            return given;
        }
        String stored = previous.approvals();
        List<String> listed = names(requireNonNullElse(stored, "")).stream()
                .filter(name -> !removed.contains(name))
                .toList();
        List<String> accepted = stored == null ? List.of() : requireNonNullElse(previous.approvers(), List.of());
        requireListed(
                among(guests).stream().filter(it -> !accepted.contains(it)).toList(), listed);
        if (stored == null) {
            if (previous.settings().contains(VARIABLE)) {
                throw new LocalException(
                        "APPROVALS_UNKNOWN",
                        ("the previous start had %s, but that release did not store its value. Set it once more, or"
                                        + " set it to nothing (%1$s=) to sell without approvals.")
                                .formatted(VARIABLE));
            }
            return given;
        }
        var environment = new HashMap<>(given);
        // Another spelling of the same list would restart order-service.
        environment.put(VARIABLE, listed.equals(names(stored)) ? stored : String.join(",", listed));
        return environment;
    }

    /**
     * Refuses what {@link #environment} would refuse, as far as that is known before these folders are built.
     *
     * @throws LocalException as {@link #environment}
     */
    public static void checkBeforeBuild(
            Map<String, String> given, PreviousStart previous, List<Path> folders, List<String> removed) {
        List<Service> known = folders.stream()
                .map(it -> it.toAbsolutePath().normalize())
                .distinct()
                .flatMap(it -> DescribedService.beforeBuild(it).stream())
                .map(it -> new Service(it, Service.ALL.size()))
                .filter(it -> !removed.contains(it.label()))
                .toList();
        environment(given, previous, known, removed);
    }

    private static void requireListed(List<String> approvers, List<String> listed) {
        List<String> unlisted =
                approvers.stream().filter(it -> !listed.contains(it)).toList();
        if (!unlisted.isEmpty()) {
            var all = new TreeSet<>(listed);
            all.addAll(unlisted);
            throw new LocalException(
                    "APPROVER_NOT_LISTED",
                    ("%s does not list the approver %s, so orders would be paid without its approval. Run the command"
                                    + " again with %1$s=%s, or with %1$s=%s to leave it out on purpose.")
                            .formatted(
                                    VARIABLE,
                                    String.join(", ", unlisted),
                                    String.join(",", all),
                                    String.join(",", listed)));
        }
    }

    /** Returns the names in a value of the variable. */
    public static List<String> names(String value) {
        return Stream.of(value.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    static List<String> among(List<Service> services) {
        return services.stream()
                .filter(it -> it.described().isApprover())
                .map(Service::label)
                .toList();
    }
}
