package dev.warren.edge.feed;

import com.fasterxml.jackson.databind.JsonNode;
import io.micronaut.core.annotation.Introspected;
import java.util.List;

/**
 * A page of events, oldest first.
 *
 * @param items CloudEvents in structured JSON
 * @param position where the next page begins
 * @param more whether the journal already has entries after the position
 * @since 0.1.0
 */
@Introspected
public record EventPage(List<JsonNode> items, String position, boolean more) {}
