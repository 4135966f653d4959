package dev.warren.system.commands;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.ShopEvents;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.Approvers;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports a listed approver that no service of the system answers for. It is no error, because it may run elsewhere. */
final class ApproverWarnings {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private ApproverWarnings() {}

    /**
     * Asks order-service, because a file may contain the setting. If it does not reply, for example because an IDE has
     * yet to start it, the environment decides.
     */
    static List<String> listed(Edge orders, Map<String, String> environment) {
        try {
            Edge.Answer answer = orders.within(TIMEOUT).get("/orders/approvers");
            return answer.status() == 200 ? answer.body().findValuesAsText("name") : listedIn(environment);
        } catch (IOException noReply) {
            return listedIn(environment);
        }
    }

    private static List<String> listedIn(Map<String, String> environment) {
        return Approvers.names(environment.getOrDefault(Approvers.VARIABLE, ""));
    }

    static List<String> of(List<String> listed, List<DescribedService> services) {
        var warnings = new ArrayList<String>();
        for (String name : listed) {
            whyItCannotAnswer(name, services)
                    .ifPresent(reason -> warnings.add(
                            "Warning: ORDERS_APPROVALS lists %s, so every order is cancelled unless it answers. %s"
                                    .formatted(name, reason)));
        }
        return warnings;
    }

    private static Optional<String> whyItCannotAnswer(String name, List<DescribedService> services) {
        Optional<DescribedService> service = services.stream()
                .filter(it -> it.participant().name().equals(name))
                .findFirst();
        if (service.isEmpty()) {
            return Optional.of(
                    "No service has that name. Correct it, or add the service with ./warren up --with FOLDER");
        }
        String requested =
                ShopEvents.typeOf(ApprovalEvent.ApprovalRequested.class).name();
        String granted = ShopEvents.typeOf(ApprovalEvent.ApprovalGranted.class).name();
        return service.filter(
                        it -> !it.isApprover() || !it.participant().consumes().contains(requested))
                .map(it -> "%s must have %s under consumes, and %s under publishes."
                        .formatted(it.folder().resolve("service.yml"), requested, granted));
    }
}
