package dev.warren.edge.feed;

import dev.warren.edge.beans.BrokerAccess;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.ManagementApi;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event types that the journal is bound to. Unlike the registry, the bindings also cover a service that is stopped.
 * Thread-safe.
 */
@Singleton
public final class JournalTypes {

    private static final Logger log = LoggerFactory.getLogger(JournalTypes.class);

    private final ManagementApi management;
    private volatile List<String> lastRead = List.of();

    JournalTypes(BrokerAccess broker) {
        management = broker.management(Duration.ofSeconds(2));
    }

    /**
     * Returns all types if the broker proves that none of them is wanted, and otherwise nothing. A binding with a
     * wildcard is given as {@code points.*}. It asks the broker, and so blocks, only if no known type is wanted.
     */
    public Optional<List<String>> ifNoneIs(Predicate<String> wanted) {
        if (lastRead.stream().anyMatch(wanted) || !management.isConfigured()) {
            return Optional.empty();
        }
        List<String> types = read();
        return types.isEmpty() || types.stream().anyMatch(wanted) ? Optional.empty() : Optional.of(types);
    }

    /** Returns an empty list if the broker does not tell. */
    private List<String> read() {
        try {
            List<String> types = management
                    .get(management.inVhost("queues") + "/" + Definitions.JOURNAL + "/bindings")
                    .valueStream()
                    .filter(it -> !it.path("source").asText().isEmpty())
                    .map(it -> type(
                            it.path("source").asText(), it.path("routing_key").asText()))
                    .sorted()
                    .toList();
            lastRead = types;
            return types;
        } catch (IOException e) {
            // The check of the service's own bindings reports this outage.
            log.debug("The journal's bindings cannot be read: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return List.of();
    }

    private static String type(String exchange, String key) {
        return key.contains("#") || key.contains("*") ? exchange.replaceFirst("\\.events$", "") + ".*" : key;
    }
}
