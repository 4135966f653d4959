package dev.warren.system.topology;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The broker definitions of the {@link Listeners}, with their password hashes and without their messages. Only the
 * broker knows the listeners, so a backup includes this file.
 */
public final class SavedListeners {

    /** The file's name in the secrets folder. */
    public static final String FILE = "listeners.json";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*\\.listener(\\.retry|\\.dead)?");

    private SavedListeners() {}

    /** Saves the listeners from the tools container, which must mount the secrets folder for writing. */
    public static void main(String[] arguments) throws IOException {
        Path secrets = Path.of(Objects.requireNonNull(
                System.getenv("WARREN_TOOLS_SECRETS"), "WARREN_TOOLS_SECRETS must name the secrets folder"));
        String password = Files.readString(secrets.resolve("setup/WARREN_AMQP_ADMIN_PASSWORD"));
        try {
            save(
                    new ManagementApi(URI.create("http://rabbitmq:15672"), "topology", password.strip()),
                    secrets.resolve(FILE));
        } catch (ManagementException | UncheckedIOException e) {
            System.err.println("The listeners were not saved: " + e.getMessage());
            System.exit(1);
        }
    }

    /**
     * Replaces the file atomically, unless the listeners are unchanged. Do not call it between a restore and
     * {@code after-restore}, because the new broker has no listeners yet.
     *
     * @throws ManagementException if the broker is unavailable; the file is then unchanged
     */
    public static void save(ManagementApi admin, Path file) {
        save(admin, SystemTopology.VHOST, file);
    }

    /** Like {@link #save(ManagementApi, Path)}, for a shop in another virtual host. */
    public static void save(ManagementApi admin, String vhost, Path file) {
        String text = listenersIn(admin.get("definitions"), vhost).toPrettyString() + "\n";
        try {
            if (Files.exists(file) && Files.readString(file).equals(text)) {
                return;
            }
            // The schedule and a manual backup can save at the same time, from containers with equal process IDs.
            Path draft = file.resolveSibling(".%s.%s".formatted(file.getFileName(), System.nanoTime()));
            try {
                Files.writeString(draft, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write %s: %s".formatted(file, e), e);
        }
    }

    /**
     * Creates the listeners with the passwords that they had. The broker must have the shop's exchanges. Can be repeated.
     *
     * @param saved the content of the file
     * @return the names of the listeners
     * @throws LocalException {@code BACKUP_UNREADABLE} before any change
     */
    public static List<String> recreate(ManagementApi admin, String saved) {
        List<String> names = namesIn(saved);
        if (!names.isEmpty()) {
            admin.importDefinitions(saved);
        }
        return names;
    }

    /** @throws LocalException {@code BACKUP_UNREADABLE} if this is not the content of such a file */
    private static List<String> namesIn(String saved) {
        try {
            return JSON.readTree(saved)
                    .required("exchanges")
                    .valueStream()
                    .map(it -> it.path("name").asText().replace(".listener", ""))
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            throw new LocalException(
                    "BACKUP_UNREADABLE",
                    FILE
                            + " in the secrets folder is damaged. Delete it, repeat this command, and add the listeners again.");
        }
    }

    private static ObjectNode listenersIn(JsonNode definitions, String vhost) {
        ObjectNode listeners = JSON.createObjectNode();
        for (String kind : List.of("users", "permissions", "policies", "exchanges", "queues", "bindings")) {
            String nameField = switch (kind) {
                case "permissions" -> "user";
                case "bindings" -> "destination";
                default -> "name";
            };
            // Sorted, because the broker's order can change while the listeners do not.
            listeners
                    .putArray(kind)
                    .addAll(definitions
                            .path(kind)
                            .valueStream()
                            .filter(it ->
                                    NAME.matcher(it.path(nameField).asText()).matches())
                            .filter(it -> it.path("vhost").asText(vhost).equals(vhost))
                            .sorted(Comparator.comparing(JsonNode::toString))
                            .toList());
        }
        return listeners;
    }
}
