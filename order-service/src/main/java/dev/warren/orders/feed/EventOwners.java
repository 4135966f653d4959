package dev.warren.orders.feed;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.edge.feed.Owners;
import dev.warren.events.ApprovalEvent.ApprovalRequested;
import dev.warren.events.Catalogue;
import dev.warren.events.ShopEvents;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a customer the shop's own events about them. An added service's event or an approver's answer may name the user
 * too, but can hold what the customer must not read, such as a fraud score.
 */
@Singleton
@NullMarked
final class EventOwners implements Owners {

    static boolean isForCustomers(String type) {
        return Catalogue.find(type).isPresent() || ShopEvents.isA(type, ApprovalRequested.class);
    }

    @Override
    public Optional<UUID> of(String type, JsonNode data) {
        if (!isForCustomers(type)) {
            return Optional.empty();
        }
        try {
            return Optional.of(UUID.fromString(data.path("userId").asText()));
        } catch (IllegalArgumentException noUser) {
            return Optional.empty();
        }
    }
}
