package dev.warren.local.internal.system;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/**
 * The one user with whom a broker of our own begins. Loaded at every start of the broker, its definitions open data whose password
 * was lost, too.
 */
public record RabbitAdministrator(String name, String password) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * For {@code load_definitions}. A blank broker that loads definitions makes neither a default user nor a default vhost: there is only
     * this user.
     *
     * @return JSON with a hash in place of the password
     */
    public String definitions(String vhost) {
        var user = Map.of(
                "name",
                name,
                "password_hash",
                Secrets.rabbitHash(password),
                "hashing_algorithm",
                Secrets.RABBIT_HASHING_ALGORITHM,
                "tags",
                "administrator");
        var rights = Map.of("user", name, "vhost", vhost, "configure", ".*", "write", ".*", "read", ".*");
        try {
            return JSON.writeValueAsString(Map.of(
                    "users", List.of(user), "vhosts", List.of(Map.of("name", vhost)), "permissions", List.of(rights)));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
