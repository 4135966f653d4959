package dev.warren.extras.websocket;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.feed.Selection;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.SafeValues;
import dev.warren.edge.security.Caller;
import io.micronaut.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A client's filter and start position, from the query of its request or from a message. */
record FeedQuery(Map<String, String> parameters) {

    private static final List<String> KNOWN = List.of("types", "subject", "order", "lastEventId");

    FeedQuery {
        for (String name : parameters.keySet()) {
            if (!KNOWN.contains(name)) {
                throw new ProblemException(
                        HttpStatus.BAD_REQUEST,
                        Codes.UNKNOWN_FIELD,
                        SafeValues.cut(name) + " is not a known field. The known fields are "
                                + String.join(", ", KNOWN));
            }
        }
    }

    static FeedQuery of(String message, ObjectMapper json) {
        try {
            JsonNode fields =
                    json.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(message);
            if (!fields.isObject() || !fields.valueStream().allMatch(JsonNode::isTextual)) {
                throw malformed();
            }
            return new FeedQuery(fields.propertyStream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, it -> it.getValue().asText())));
        } catch (JsonProcessingException e) {
            throw malformed();
        }
    }

    private static ProblemException malformed() {
        return new ProblemException(
                HttpStatus.BAD_REQUEST,
                Codes.MALFORMED_JSON,
                "A message must be a JSON object with string values, such as {\"types\":\"order.*\"}");
    }

    Selection selection(Caller caller) {
        return new Selection(Selection.types(parameters.get("types")), id("subject"), id("order"), caller.only());
    }

    /** @param reached the client's position so far */
    @Nullable
    String position(@Nullable String reached) {
        return parameters.getOrDefault("lastEventId", reached);
    }

    private Optional<UUID> id(String name) {
        return Optional.ofNullable(parameters.get(name)).map(it -> Ids.parse(name, it));
    }
}
