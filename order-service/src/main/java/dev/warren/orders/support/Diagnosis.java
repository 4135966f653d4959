package dev.warren.orders.support;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.events.Provider;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.registry.Instance;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Whom a wait is due to, by what this instance knows without asking anybody, and the one step that helps. */
@Singleton
public record Diagnosis(Messaging messaging, LiveInstances instances, Provider provider) {

    record Advice(String waitsFor, String step, boolean resendHelps) {}

    /** Returns the services whose running instances are all paused. Other services report a pause in their heartbeats. */
    public Set<String> pausedServices() {
        var paused = new TreeSet<String>();
        List<Instance> running = instances.all();
        running.forEach(it -> paused.add(it.service()));
        running.stream().filter(it -> !it.profile().paused()).forEach(it -> paused.remove(it.service()));
        return paused;
    }

    Advice of(Wait wait) {
        return switch (wait) {
            case CUSTOMER ->
                new Advice(
                        wait.whom,
                        "ask the customer to authenticate the payment or choose another card in the shop",
                        false);
            case BANK -> new Advice(wait.whom, "no action is needed; a bank debit takes several days", false);
            default -> ofService(wait.whom, wait);
        };
    }

    private Advice ofService(String service, Wait wait) {
        if (messaging.runtime().filter(it -> it.isPaused()).isPresent()) {
            return new Advice(
                    "order-service, which is paused",
                    "ask an operator to resume order-service; the deadlines are extended by the pause",
                    false);
        }
        if (!"up".equals(messaging.health().get("broker"))) {
            return new Advice(
                    "the broker", "restore the connection to the broker; check it with ./warren status", false);
        }
        if (instances.all().stream().noneMatch(it -> it.service().equals(service))) {
            return new Advice(service + ", which is not running", "start the service with ./warren up", false);
        }
        if (pausedServices().contains(service)) {
            return new Advice(
                    service + ", which is paused",
                    "ask an operator to resume %s; the deadlines of the orders are not extended".formatted(service),
                    false);
        }
        String behind = provider == Provider.STRIPE ? " and Stripe" : " and the payment provider";
        String resend = "resend the requests, which is safe to repeat: ./warren orders resend " + wait;
        return service.equals("payment-service")
                ? new Advice(
                        service + behind,
                        "if ./warren status shows that the payment provider is unavailable, wait;"
                                + " the orders continue automatically when it recovers. Otherwise "
                                + resend,
                        true)
                : new Advice(service, resend, true);
    }
}
