package dev.warren.system.documents;

import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates each service's entries in the files for the broker, the database, Compose and Kubernetes. Where an entry
 * has more than a name, the first service's entry is the template for the others.
 */
final class Deployment {

    private static final Path DEFINITIONS = Path.of("deploy/rabbitmq/definitions.json");
    private static final Path NAMES = Path.of("deploy/postgres/services");
    private static final String MANIFEST = "deploy/kubernetes/base/%s/kustomization.yaml";

    /** Files with lists, each of which stands between two comments. */
    private static final List<Path> LISTS = List.of(
            Path.of("compose.yaml"),
            Path.of("deploy/docker/prometheus.yml"),
            Path.of("deploy/kubernetes/base/kustomization.yaml"),
            Path.of("deploy/kubernetes/base/setup.yaml"));

    private static final Pattern LIST =
            Pattern.compile("(?ms)(^ *# Edit only the first service[^\n]*\n)(.*?)(^ *# End of generated entries\\.$)");

    private static final List<DescribedService> SERVICES = SystemTopology.SERVICES;
    private static final DescribedService FIRST = SERVICES.getFirst();

    private Deployment() {}

    /** Returns the text of every generated file. The output is deterministic. */
    static Map<Path, String> texts(Path project) throws IOException {
        var texts = new LinkedHashMap<Path, String>();
        texts.put(DEFINITIONS, SystemTopology.definitions(SystemTopology.VHOST));
        texts.put(
                NAMES,
                SERVICES.stream()
                        .map(service -> service.participant().name() + " " + service.database() + "\n")
                        .collect(Collectors.joining()));
        texts.putAll(ComposeEnvironment.texts());
        for (Path file : LISTS) {
            String text = Files.readString(project.resolve(file));
            texts.put(
                    file,
                    LIST.matcher(text)
                            .replaceAll(list -> list.group(1)
                                    + ofEach(ofFirst(list.group(2))).replace("$", "\\$")
                                    + list.group(3)));
        }
        String manifest = Files.readString(project.resolve(manifest(FIRST)));
        IntStream.range(1, SERVICES.size())
                .forEach(place -> texts.put(manifest(SERVICES.get(place)), of(place, manifest)));
        return texts;
    }

    private static Path manifest(DescribedService service) {
        return Path.of(MANIFEST.formatted(service.participant().name()));
    }

    /** Returns the lines before the one that names the second service. */
    private static String ofFirst(String list) {
        int second = list.indexOf(SERVICES.get(1).participant().name());
        return second < 0 ? list : list.substring(0, list.lastIndexOf('\n', second) + 1);
    }

    private static String ofEach(String ofFirst) {
        return IntStream.range(0, SERVICES.size())
                .mapToObj(place -> of(place, ofFirst))
                .collect(Collectors.joining());
    }

    private static String of(int place, String ofFirst) {
        DescribedService service = SERVICES.get(place);
        return ofFirst.replace(FIRST.participant().name(), service.participant().name())
                .replace(FIRST.database(), service.database())
                .replace(prefix(FIRST), prefix(service))
                .replace(port(0), port(place));
    }

    /** Returns the prefix of the service's Kubernetes objects. */
    private static String prefix(DescribedService service) {
        return "namePrefix: " + service.participant().name().replaceFirst("service$", "") + "\n";
    }

    /** Returns the port on the host. In its container, every service has the same one. */
    private static String port(int place) {
        return "127.0.0.1:%s:".formatted(SystemTopology.FIRST_PORT + place);
    }
}
