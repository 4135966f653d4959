package dev.warren.internal.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Limits an erasure to its tenant if the id is not a UUID, because member 42 of one tenant is not member 42 of another.
 * Such an erasure is stored under a hash of the person and the tenant. An empty text stands for no tenant.
 */
public final class ErasedTenants {

    private static final Pattern HEADER = Pattern.compile("(x[-_]?)?tenant([-_]?id)?", Pattern.CASE_INSENSITIVE);

    private ErasedTenants() {}

    public static String of(BasicProperties properties) {
        return of(ApplicationHeaders.of(properties));
    }

    public static String of(Map<String, String> headers) {
        return headers.entrySet().stream()
                .filter(it -> HEADER.matcher(it.getKey()).matches())
                .min(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .orElse("");
    }

    /** Returns the keys under which an erasure is stored, its own first. It reaches messages without a tenant too. */
    public static List<UUID> keysOfErasure(UUID person, String tenant) {
        return isLimited(person, tenant) ? List.of(key(person, tenant), key(person, "")) : List.of(person);
    }

    /** Returns the keys of the erasures that reach a message. One without a tenant reaches all tenants. */
    public static List<UUID> keysOfMessage(UUID person, String tenant) {
        return Subjects.isDerived(person) ? List.of(person, key(person, tenant)) : List.of(person);
    }

    static boolean isLimited(UUID person, String tenant) {
        return !tenant.isEmpty() && Subjects.isDerived(person);
    }

    static UUID key(UUID person, String tenant) {
        return UUID.nameUUIDFromBytes((person + "\0" + tenant).getBytes(UTF_8));
    }
}
