package dev.warren.internal.amqp;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * What a service uses on Warren's exchanges. A launcher compares it with the permissions that it has granted.
 *
 * @param consumes the event types of the service's main queue
 * @param handlers the event types of each handler that has its own queue
 */
public record ServiceNeeds(
        String name,
        Set<String> consumes,
        Map<String, Set<String>> handlers,
        Set<String> publishes,
        Set<String> answers) {

    /** The environment variable with the file to which each start appends its needs, as a line of JSON. */
    public static final String FILE = "WARREN_NEEDS_FILE";

    public static ServiceNeeds of(Participant service) {
        String prefix = service.name() + ".handler.";
        var handlers = new TreeMap<String, Set<String>>();
        for (String queue : service.queues().keySet()) {
            if (queue.startsWith(prefix)
                    && queue.endsWith(".events")
                    && !service.routes().isTemporary(queue)) {
                handlers.put(queue.substring(prefix.length(), queue.lastIndexOf('.')), types(service, queue));
            }
        }
        var published = new TreeSet<String>();
        service.routes().publications().forEach((type, publication) -> {
            if (publication.destination() == null) {
                published.add(type);
            }
        });
        return new ServiceNeeds(
                service.name(), types(service, service.queue()), handlers, published, service.answers());
    }

    private static Set<String> types(Participant service, String queue) {
        return service.bindings(queue).stream()
                .map(Participant.Binding::routingKey)
                .collect(Collectors.toSet());
    }

    /** Does nothing unless {@link #FILE} is set. */
    public static void report(Participant service) {
        String file = System.getenv(FILE);
        if (file == null) {
            return;
        }
        try {
            String line = new ObjectMapper().writeValueAsString(of(service)) + "\n";
            Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            LoggerFactory.getLogger(ServiceNeeds.class)
                    .warn(
                            "The file in {} cannot be written, so service.yml is not compared with the code: {}",
                            FILE,
                            e.toString());
        }
    }
}
