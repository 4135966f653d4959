package dev.warren.edge.feed;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.UUID;

/** Finds the customer who may read an event. A service that has a feed provides one as a bean. */
@FunctionalInterface
public interface Owners {

    /** Never fails, whatever the type and the JSON are. */
    Optional<UUID> of(String type, JsonNode data);
}
