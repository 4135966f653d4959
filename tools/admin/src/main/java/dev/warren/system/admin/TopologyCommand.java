package dev.warren.system.admin;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.shop.AddedServiceReader;
import dev.warren.system.shop.Project;
import dev.warren.system.topology.Definitions;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.FreeOrderBindings;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the broker's definitions, or imports them into a broker that {@code up} does not manage. */
@Command(
        name = "topology",
        description = "Write the RabbitMQ definitions (exchanges, queues, users and permissions) to a"
                + " file, or import them into a broker.")
public final class TopologyCommand extends WritingCommand {

    @Option(
            names = "--write",
            paramLabel = "FILE",
            description = "Write the definitions to this file, without passwords.")
    private Path file;

    @Option(
            names = "--import",
            paramLabel = "URL",
            description = "Import the definitions through the management API at this URL. Requires"
                    + " --passwords and the environment variables WARREN_AMQP_ADMIN_USER and"
                    + " WARREN_AMQP_ADMIN_PASSWORD.")
    private String management;

    @Option(
            names = "--passwords",
            paramLabel = "FOLDER",
            description =
                    "The folder that contains the broker password of each service in <service>/RABBITMQ_PASSWORD.")
    private Path passwords;

    @Option(
            names = "--with",
            paramLabel = "FOLDER",
            description = "Include the custom service in this folder, as with up --with. Can be repeated.")
    private List<Path> with = List.of();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "1",
            description = "Import only if at least N broker nodes are running. A queue gets replicas only"
                    + " on the nodes that are present when it is created.")
    private int nodes;

    @Override
    public Integer call() throws IOException {
        List<DescribedService> guests = AddedServiceReader.in(with);
        if (file != null) {
            var all = Stream.concat(SystemTopology.SERVICES.stream(), guests.stream())
                    .toList();
            Files.writeString(file, SystemTopology.definitions(SystemTopology.VHOST, all));
        }
        if (management != null) {
            if (passwords == null) {
                throw new LocalException("BAD_OPTION", "--import requires --passwords FOLDER");
            }
            var admin = new ManagementApi(
                    managementUri(), required("WARREN_AMQP_ADMIN_USER"), required("WARREN_AMQP_ADMIN_PASSWORD"));
            requireNodes(admin);
            admin.createVhost(SystemTopology.VHOST);
            // Reads the generated file, because a container has no sources.
            String ofShop = Definitions.read(Project.here().definitions());
            String ofAddedServices = SystemTopology.definitions(SystemTopology.VHOST, guests);
            FreeOrderBindings.check(admin, SystemTopology.VHOST, ofShop, ofAddedServices);
            if (guests.isEmpty()) {
                Definitions.importInto(admin, this::password, ofShop);
            } else {
                Definitions.importInto(admin, this::password, ofShop, ofAddedServices);
            }
            out().println("Imported the definitions into " + admin.uri());
        }
        if (file == null && management == null) {
            throw new LocalException("BAD_OPTION", "specify --write FILE or --import URL");
        }
        return 0;
    }

    /** The error of picocli's own conversion would show a password in the URL. */
    private URI managementUri() {
        try {
            return new URI(management);
        } catch (URISyntaxException e) {
            throw new LocalException(
                    "BAD_OPTION", "--import requires a URL such as http://host:15672: " + e.getReason());
        }
    }

    private void requireNodes(ManagementApi admin) {
        int running = 0;
        for (JsonNode node : admin.get("nodes")) {
            running += node.path("running").asBoolean() ? 1 : 0;
        }
        if (running < nodes) {
            throw new LocalException(
                    "NODES_MISSING",
                    ("the import requires %s running broker nodes but found %s. Run it again when"
                                    + " all nodes have joined the cluster.")
                            .formatted(nodes, running));
        }
    }

    private String password(String user) {
        Path secret = passwords.resolve(user).resolve("RABBITMQ_PASSWORD");
        try {
            return new TextFile(secret).read();
        } catch (LocalException e) {
            throw new LocalException(
                    "PASSWORD_MISSING", "no password for broker user " + user + ": " + e.getMessage(), e);
        }
    }

    private static String required(String variable) {
        String value = System.getenv(variable);
        if (value == null) {
            throw new LocalException("ADMIN_MISSING", "--import requires the environment variable " + variable);
        }
        return value;
    }
}
