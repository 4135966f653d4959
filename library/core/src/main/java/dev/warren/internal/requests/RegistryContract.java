package dev.warren.internal.requests;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.internal.requests.RegistryEvent.Left;
import dev.warren.messaging.registry.Profile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The only two events that the runtime itself publishes. */
public final class RegistryContract implements Contract<RegistryEvent> {

    private static final String HEARTBEAT = "registry.heartbeat.v1";

    private static final String DEAD_LETTERS = "deadLetters";
    private static final Map<String, Class<? extends RegistryEvent>> RECORDS =
            Map.of(HEARTBEAT, Heartbeat.class, "registry.left.v1", Left.class);

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    @Override
    public Set<String> types() {
        return RECORDS.keySet();
    }

    @Override
    public URI schema(String type) {
        return URI.create("urn:warren:schema:" + type);
    }

    @Override
    public UUID subject(RegistryEvent event) {
        return event.instanceId();
    }

    @Override
    public String type(RegistryEvent event) {
        return switch (event) {
            case Heartbeat heartbeat -> HEARTBEAT;
            case Left left -> "registry.left.v1";
        };
    }

    @Override
    public RegistryEvent read(String type, byte[] body) {
        try {
            ObjectNode event = JSON.readValue(body, ObjectNode.class);
            if (type.equals(HEARTBEAT)) {
                // The schema makes these optional, for services in other languages.
                event.putIfAbsent("routes", JSON.createArrayNode());
                event.putIfAbsent("profile", JSON.valueToTree(Profile.UNKNOWN));
                event.putIfAbsent(DEAD_LETTERS, IntNode.valueOf(-1));
                if (event.get(DEAD_LETTERS).isNull()) {
                    throw new IOException(DEAD_LETTERS + " must be a number but was null");
                }
            }
            if (event.get("profile") instanceof ObjectNode profile) {
                profile.putIfAbsent("paused", BooleanNode.FALSE);
                profile.putIfAbsent("checksTokens", BooleanNode.FALSE);
            }
            return JSON.treeToValue(event, RECORDS.get(type));
        } catch (IOException e) {
            throw new UncheckedIOException("The body is not a valid %s event".formatted(type), e);
        }
    }

    /** Returns the body of the event's message, on one line. */
    public String json(RegistryEvent event) {
        return new String(write(type(event), event), StandardCharsets.UTF_8);
    }

    @Override
    public byte[] write(String type, RegistryEvent event) {
        try {
            ObjectNode tree = JSON.valueToTree(event);
            if (tree.path(DEAD_LETTERS).asLong() < 0) {
                tree.remove(DEAD_LETTERS);
            }
            return JSON.writeValueAsBytes(tree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
