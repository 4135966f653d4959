package dev.warren.system.check.collect;

import dev.warren.internal.support.Versions;
import dev.warren.system.check.Evidence.Broker.Binding;
import dev.warren.system.check.Traffic.Event;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * When a service's database was upgraded to data format 14, which changed what the service consumes.
 *
 * @param at {@link Instant#MIN} if it was created in that format, and {@link Instant#MAX} if it has an earlier one
 */
record Upgrade(String service, Instant at) {

    /** @param consumes the type that the service has consumed since the migration */
    record Change(int migration, String consumes) {}

    static final Map<String, Change> CHANGES = Map.of(
            "user-service", new Change(11, "order.confirmed.v1"),
            "notification-service", new Change(11, "payment.refund-cancelled.v1"));

    private static final Set<String> NEW_TYPES = Set.of(
            "payment.charged-back.v1",
            "order.shipped.v1",
            "order.shipment-corrected.v1",
            "order.items-returned.v1",
            "order.address-changed.v1",
            "order.open.v1",
            "order.taxes.v1",
            "payment.open.v1",
            "payment.holds.v1",
            "user.address-store.v1",
            "user.address-lookup.v1");

    private record Installed(Instant at, boolean isUpgrade) {}

    /** Flyway stores no time zone. It was either UTC, as in a container, or this machine's, so the later one counts. */
    private static final String INSTALLED = """
            select greatest(installed_on::timestamptz, installed_on at time zone 'UTC'),
                installed_on > (select min(installed_on) from service_schema_history) + interval '5 seconds'
            from service_schema_history where success and ltrim(version, '0') = '%s'""";

    static Upgrade of(String service, Snapshot database) {
        Change change = CHANGES.get(service);
        if (change == null || !database.has("service_schema_history")) {
            return new Upgrade(service, Instant.MIN);
        }
        Optional<Installed> installed = database.rows(Installed.class, INSTALLED.formatted(change.migration())).stream()
                .findFirst();
        return new Upgrade(
                service,
                installed.map(it -> it.isUpgrade() ? it.at() : Instant.MIN).orElse(Instant.MAX));
    }

    /** Whether the definitions of format 13 lack this binding. */
    static boolean adds(Binding binding) {
        return NEW_TYPES.contains(binding.routingKey())
                || CHANGES.entrySet().stream()
                        .anyMatch(it -> binding.queue().startsWith(it.getKey() + ".")
                                && binding.routingKey().equals(it.getValue().consumes()));
    }

    boolean isPending() {
        return at.equals(Instant.MAX);
    }

    /** Whether the event may have been published before the service's queue was bound to its type. */
    boolean missed(Event event) {
        Change change = CHANGES.get(service);
        return change != null
                && Versions.areSameEvent(change.consumes(), event.type())
                && event.at().isBefore(at);
    }
}
