package dev.warren.orders.shipping;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderFulfilled;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.OrderEvent.ShipmentCorrected;
import dev.warren.events.ShopEvents;
import dev.warren.messaging.registry.Instance;
import dev.warren.orders.saga.Approvals;
import io.micronaut.context.annotation.Property;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses an event that a service would miss because it is too old to consume it. An approver would then miscount its
 * stock, and the customer would get no refund or no email. Never blocks. Thread-safe.
 *
 * <p>An approver that consumes {@code order.fulfilled.v1} must consume {@code order.shipped.v1} for a shipment that
 * leaves units open, and {@code order.items-returned.v1} for a cancelled unit or a restock. notification-service must
 * consume the first for any shipment or correction, and payment-service the second for a return with a refund.
 */
@Singleton
public final class ConsumerCheck {

    /** Every release of the shop's services consumes it, so an instance without it has not reported its types. */
    private static final Set<String> CANCELLED = ShopEvents.versionsOf(OrderCancelled.class);

    private static final Set<String> FULFILLED = ShopEvents.versionsOf(OrderFulfilled.class);

    private final LiveInstances instances;
    private final Approvals approvals;
    private final String shipped;
    private final String returned;

    ConsumerCheck(
            LiveInstances instances,
            Approvals approvals,
            @Property(name = "messaging.versions") @Nullable List<String> versions) {
        this.instances = instances;
        this.approvals = approvals;
        List<String> chosen = versions == null ? List.of() : versions;
        shipped = publishedVersion(OrderShipped.class, chosen);
        returned = publishedVersion(ItemsReturned.class, chosen);
    }

    private static String publishedVersion(Class<?> event, List<String> chosen) {
        return chosen.stream()
                .filter(type -> ShopEvents.isA(type, event))
                .findFirst()
                .orElse(ShopEvents.typeOf(event).name());
    }

    /**
     * @throws ProblemException 409 {@code CONSUMER_OUTDATED} if a service that needs the event does not consume it, and
     *     503 if that is unknown because an approver or payment-service is not running
     */
    public void requireConsumers(Object event) {
        if (event instanceof OrderShipped || event instanceof ShipmentCorrected) {
            requireCurrent(instances.of("notification-service"), CANCELLED, shipped);
        }
        if (event instanceof OrderShipped it && it.units().articles().stream().anyMatch(units -> units.open() > 0)) {
            requireApprovers(shipped);
        }
        if (event instanceof ItemsReturned it) {
            if (it.items().stream().anyMatch(units -> units.sku() != null && (it.restock() || !units.shipped()))) {
                requireApprovers(returned);
            }
            if (it.refund().isPositive()) {
                requireCurrent(running("payment-service", returned), CANCELLED, returned);
            }
        }
    }

    private void requireApprovers(String type) {
        approvals.approvers().forEach(name -> requireCurrent(running(name, type), FULFILLED, type));
    }

    private List<Instance> running(String service, String type) {
        List<Instance> live = instances.of(service);
        if (live.isEmpty()) {
            throw new ProblemException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    Codes.UNAVAILABLE,
                    ("%s has no instance in the service registry, so it is unknown whether it would miss %s. Nothing"
                                    + " was changed. Start or register it, and try again")
                            .formatted(service, type));
        }
        return live;
    }

    /** @param sign the versions of an event whose consumers need the new type too */
    private static void requireCurrent(List<Instance> live, Set<String> sign, String type) {
        for (Instance instance : live) {
            List<String> consumed = instance.profile().consumes();
            if (consumed.stream().anyMatch(sign::contains) && !consumed.contains(type)) {
                throw new ProblemException(
                        HttpStatus.CONFLICT,
                        "CONSUMER_OUTDATED",
                        "%s would miss this step, because it does not consume %s. Upgrade all of its instances first"
                                .formatted(instance.service(), type));
            }
        }
    }
}
