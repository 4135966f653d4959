package dev.warren.orders.support;

import dev.warren.Warren;
import dev.warren.edge.discovery.LiveInstances;
import dev.warren.events.Provider;
import dev.warren.messaging.registry.Instance;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Whom a wait is due to, by what this instance knows without asking anybody, and the one step that helps. */
@Singleton
public record Diagnosis(Warren warren, LiveInstances instances, Provider provider) {

    private static final String RESEND = "resend the requests, which is safe to repeat: ./warren orders resend ";

    record Advice(String waitsFor, String step, boolean resendHelps) {}

    /** Returns the services whose running instances are all paused. Other services report a pause in their heartbeats. */
    public Set<String> pausedServices() {
        var paused = new TreeSet<String>();
        List<Instance> running = instances.all();
        running.forEach(it -> paused.add(it.service()));
        running.stream().filter(it -> !it.profile().paused()).forEach(it -> paused.remove(it.service()));
        return paused;
    }

    /** Returns whether the registry has an instance of the service. */
    public boolean isRunning(String service) {
        return instances.all().stream().anyMatch(it -> it.service().equals(service));
    }

    /** @param approvers those that the orders wait for; used only for {@link Wait#APPROVAL} */
    Advice of(Wait wait, Set<String> approvers) {
        return switch (wait.party) {
            case CUSTOMER ->
                new Advice(
                        wait.whom,
                        "ask the customer to authenticate the payment or choose another card in the shop",
                        false);
            case BANK -> new Advice(wait.whom, "no action is needed; a bank debit takes several days", false);
            case APPROVERS -> ownProblem().orElseGet(() -> ofApprovers(approvers));
            case SERVICE -> ownProblem().orElseGet(() -> ofService(wait.whom, wait));
        };
    }

    private Optional<Advice> ownProblem() {
        if (warren.health().containsKey("handlers")) {
            return Optional.of(new Advice(
                    "order-service, which is paused",
                    "ask an operator to resume order-service; the deadlines are extended by the pause",
                    false));
        }
        if (!"up".equals(warren.health().get("broker"))) {
            return Optional.of(new Advice(
                    "the broker", "restore the connection to the broker; check it with ./warren status", false));
        }
        return Optional.empty();
    }

    private Advice ofApprovers(Set<String> approvers) {
        var stopped = approvers.stream().filter(it -> !isRunning(it)).toList();
        if (!stopped.isEmpty()) {
            // An approver without the library may run without being in the registry.
            return new Advice(
                    describe(approvers, stopped, "not running"),
                    "start %s, or correct orders.approvals. If an approver runs without registering, %s%s"
                            .formatted(String.join(" and ", stopped), RESEND, Wait.APPROVAL),
                    true);
        }
        var paused = approvers.stream().filter(pausedServices()::contains).toList();
        return paused.isEmpty()
                ? new Advice(String.join(" and ", approvers), RESEND + Wait.APPROVAL, true)
                : new Advice(describe(approvers, paused, "paused"), resume(String.join(" and ", paused)), false);
    }

    private static String describe(Set<String> all, List<String> affected, String state) {
        String which = affected.size() == all.size() ? "which" : "of which " + String.join(" and ", affected);
        return "%s, %s %s %s".formatted(String.join(" and ", all), which, affected.size() == 1 ? "is" : "are", state);
    }

    private static String resume(String service) {
        return "ask an operator to resume " + service + "; the deadlines of the orders are not extended";
    }

    private Advice ofService(String service, Wait wait) {
        if (!isRunning(service)) {
            return new Advice(service + ", which is not running", "start the service with ./warren up", false);
        }
        if (pausedServices().contains(service)) {
            return new Advice(service + ", which is paused", resume(service), false);
        }
        String behind = provider == Provider.STRIPE ? " and Stripe" : " and the payment provider";
        String resend = RESEND + wait;
        return service.equals("payment-service")
                ? new Advice(
                        service + behind,
                        "if ./warren status shows that the payment provider is unavailable, wait;"
                                + " the orders continue automatically when it recovers. Otherwise " + resend
                                + (wait == Wait.REFUND
                                        ? ". That does not help a payment that is disputed or needs an operator"
                                        : ""),
                        true)
                : new Advice(service, resend, true);
    }
}
