package dev.warren.edge.beans;

import dev.warren.events.Catalogue;
import dev.warren.events.OrderId;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.support.Privacy;
import dev.warren.internal.support.Versions;
import java.net.URI;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The names, schemas, versions and correlation ids of the shop's events, for the messaging library. Immutable. */
public class ShopContract implements Contract<Object> {

    private static final Set<String> TYPES = ShopEvents.names();

    /** For a service that neither consumes nor publishes personal data. */
    public static final ShopContract IMPERSONAL = new ShopContract(Privacy.NONE, Map.of());

    /** For a service that must delete personal data when a user is erased. */
    public static final ShopContract PERSONAL = new ShopContract(
            new Privacy(Optional.of(ShopEvents.typeOf(UserErased.class).name()), Catalogue.impersonal()), Map.of());

    private final Privacy privacy;
    private final Map<String, String> publishedInstead;

    /** @param publishedInstead the version to publish for each type that is not published in its newest */
    protected ShopContract(Privacy privacy, Map<String, String> publishedInstead) {
        this.privacy = privacy;
        this.publishedInstead = publishedInstead;
    }

    @Override
    public Set<String> types() {
        return TYPES;
    }

    @Override
    public String type(Object event) {
        String newest = ShopEvents.typeOf(event).name();
        return publishedInstead.getOrDefault(newest, newest);
    }

    @Override
    public URI schema(String type) {
        return ShopEvents.find(type).orElseThrow().dataSchema();
    }

    @Override
    public Object read(String type, byte[] json) {
        return ShopEvents.read(type, json);
    }

    @Override
    public byte[] write(String type, Object event) {
        return ShopEvents.write(type, event);
    }

    @Override
    public UUID subject(Object event) {
        return ShopEvents.subject(event);
    }

    @Override
    public Optional<UUID> correlation(Object event) {
        return ShopEvents.order(event).map(OrderId::value);
    }

    @Override
    public Privacy privacy() {
        return privacy;
    }

    @Override
    public ShopContract publishing(Collection<String> versions) {
        return versions.isEmpty() ? this : new ShopContract(privacy, Versions.replacements(TYPES, versions));
    }
}
