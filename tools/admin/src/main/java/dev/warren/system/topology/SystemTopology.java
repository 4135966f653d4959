package dev.warren.system.topology;

import dev.warren.events.EventType;
import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.support.Participant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The services of the project, and the broker's definitions for them; {@code deploy/rabbitmq/definitions.json} is their copy for operators. */
public final class SystemTopology {

    public static final String VHOST = "warren";

    /** The administrator of a broker that {@code ./warren up} runs in Docker. */
    public static final String LOCAL_ADMINISTRATOR = "warren-admin";

    /** Where the first service listens on this machine; the next ones follow. */
    public static final int FIRST_PORT = 8080;

    /** Every service that is a module, in the order in which an order passes through them. */
    public static final List<DescribedService> SERVICES = Files.exists(project().resolve("pom.xml"))
            ? DescribedService.modulesOf(project())
            : DescribedService.onClassPath();

    public static final List<Participant> PARTICIPANTS =
            SERVICES.stream().map(DescribedService::participant).toList();

    private SystemTopology() {}

    /** The script {@code warren} passes the folder. A test runs in a folder below it. */
    private static Path project() {
        String home = System.getProperty("warren.home");
        if (home != null) {
            return Path.of(home);
        }
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve("warren")))
                .findFirst()
                .orElse(Path.of(""));
    }

    /** The definitions for a vhost, as the broker's management API imports them. */
    public static String definitions(String vhost) {
        return definitions(vhost, SERVICES);
    }

    /** Returns the definitions for these services. */
    public static String definitions(String vhost, List<DescribedService> services) {
        return Definitions.of(
                vhost,
                services.stream().map(DescribedService::participant).toList(),
                publishedTypes(services),
                personal());
    }

    /** Returns every published event type: those of the catalogue, and those that only these services declare. */
    public static Set<String> publishedTypes(List<DescribedService> services) {
        var publishedTypes = new HashSet<String>();
        ShopEvents.types().forEach(type -> publishedTypes.add(type.name()));
        services.forEach(service -> publishedTypes.addAll(service.says()));
        return publishedTypes;
    }

    /** The types with personal data, which the journal does not keep. */
    public static Set<String> personal() {
        return ShopEvents.types().stream()
                .filter(EventType::personal)
                .map(EventType::name)
                .collect(Collectors.toSet());
    }
}
