package dev.warren.system.topology;

import static dev.warren.internal.amqp.Definitions.JOURNAL;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.management.ManagementApi;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.function.UnaryOperator;

/** Reads the broker's stored definitions, which have no passwords, and prepares them for the import. */
public final class Definitions {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Definitions() {}

    /**
     * Returns the stored definitions.
     *
     * @throws LocalException {@code DEFINITIONS_MISSING}
     */
    public static String read(Path file) {
        try {
            return new TextFile(file).read();
        } catch (LocalException e) {
            throw new LocalException(
                    "DEFINITIONS_MISSING",
                    file + " cannot be read. Restore it from version control. Cause: " + e.getMessage(),
                    e);
        }
    }

    /**
     * Imports the definitions with a password for every user. A policy of the journal that the broker already has is
     * kept, because an operator may have raised its limits, and resetting them would delete events.
     *
     * @throws LocalException {@code DEFINITIONS_UNREADABLE} when they are no JSON
     */
    public static void importInto(ManagementApi admin, UnaryOperator<String> passwordOf, String... definitions) {
        // The broker imports permissions before bindings. A service that connected in between would publish its outbox
        // to the journal alone, and the subscribers would miss those events.
        var permissions = new ArrayList<ObjectNode>();
        for (String each : definitions) {
            var all = (ObjectNode) parse(withPasswords(each, passwordOf));
            if (all.path("policies") instanceof ArrayNode policies) {
                policies.removeIf(it -> it.path("name").asText().equals(JOURNAL) && exists(it, admin));
            }
            if (all.remove("permissions") instanceof ArrayNode granted) {
                permissions.add(JSON.createObjectNode().set("permissions", granted));
            }
            admin.importDefinitions(all.toString());
        }
        permissions.forEach(it -> admin.importDefinitions(it.toString()));
    }

    /** Of two policies with one pattern and one priority, the broker applies either. */
    private static boolean exists(JsonNode policy, ManagementApi admin) {
        return admin.get(
                        "policies/" + ManagementApi.encoded(policy.path("vhost").asText()))
                .valueStream()
                .anyMatch(it -> it.path("name").equals(policy.path("name"))
                        || it.path("pattern").equals(policy.path("pattern")));
    }

    /**
     * Returns the definitions with a password for every user.
     *
     * @throws LocalException {@code DEFINITIONS_UNREADABLE} if they are not JSON
     */
    public static String withPasswords(String definitions, UnaryOperator<String> passwordOf) {
        JsonNode complete = parse(definitions);
        for (JsonNode user : complete.path("users")) {
            ((ObjectNode) user)
                    .put(
                            "password_hash",
                            Secrets.rabbitHash(
                                    passwordOf.apply(user.path("name").asText())))
                    .put("hashing_algorithm", Secrets.RABBIT_HASHING_ALGORITHM);
        }
        return complete.toString();
    }

    private static JsonNode parse(String definitions) {
        try {
            return JSON.readTree(definitions);
        } catch (JsonProcessingException e) {
            throw new LocalException(
                    "DEFINITIONS_UNREADABLE",
                    "the broker definitions are not valid JSON: " + e.getOriginalMessage(),
                    e);
        }
    }
}
