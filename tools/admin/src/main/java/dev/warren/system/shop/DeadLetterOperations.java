package dev.warren.system.shop;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.messaging.deadletters.Filter;
import java.util.Optional;
import java.util.UUID;

/** The dead letters of one service. A refused action throws a {@link LocalException} with the service's message. */
public sealed interface DeadLetterOperations permits DeadLetterClient, StoredLetters {

    /** @return {@code items}, and a {@code nextCursor} if there are more */
    JsonNode list(Filter which, int limit);

    Optional<JsonNode> find(UUID id);

    JsonNode discard(UUID id, String reason);

    void redrive(UUID id, boolean force);

    /** Starts a bulk redrive. */
    JsonNode redrive(Filter which, boolean force);

    JsonNode progress(UUID redrive);

    /** Returns the summary of the forecast for a bulk redrive. */
    String forecast(Filter which, boolean force);
}
