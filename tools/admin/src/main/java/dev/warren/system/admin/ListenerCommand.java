package dev.warren.system.admin;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.shop.LocalShop;
import dev.warren.system.shop.NamedBroker;
import dev.warren.system.shop.ToolsContainer;
import dev.warren.system.topology.Listeners;
import dev.warren.system.topology.SavedListeners;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets another team consume events. */
@Command(
        name = "listener",
        description = "Manage listeners. A listener is a broker user and a queue through which another"
                + " team consumes events. To use an external broker, set WARREN_AMQP_URI and"
                + " WARREN_AMQP_ADMIN_URI.")
public final class ListenerCommand extends CommandGroup {

    private static final Map<String, String> CONSUMERS =
            Map.of("python", "consumer.py", "node", "consumer.js", "java", "Consumer.java");

    @Command(
            name = "add",
            description = "Create a listener's broker user, permissions and queues, or change its event"
                    + " types. Prints a sample consumer to standard output and the credentials to"
                    + " standard error.",
            footer = {
                "%nRunning the command again keeps the listener's credentials and messages. An event that"
                        + " your own consumer rejects without requeueing goes to the queue NAME.listener.dead. An"
                        + " event that it publishes to NAME.listener.retry returns after 10 seconds.",
                "%nThe broker user can open 20 connections, and read the main queue and the dead-letter"
                        + " queue. It can publish only to its three queues, through the exchange NAME.listener with"
                        + " the queue's name as the routing key. It cannot declare or bind anything."
            })
    int add(
            @Mixin SystemOptions which,
            @Parameters(paramLabel = "NAME", description = "The listener name, for example points-team.") String name,
            @Option(
                            names = "--events",
                            required = true,
                            split = "\\s*,\\s*",
                            splitSynopsisLabel = ",",
                            paramLabel = "TYPE",
                            description = "The complete list of event types to consume, for example"
                                    + " order.confirmed.v1,order.cancelled.v1.")
                    Set<String> types,
            @Option(
                            names = "--language",
                            paramLabel = "NAME",
                            defaultValue = "python",
                            description = "Language of the sample consumer: python, node or java (default:"
                                    + " ${DEFAULT-VALUE}).")
                    String language,
            @Option(names = "--new-password", description = "Generate a new password for an existing listener.")
                    boolean newPassword)
            throws IOException {
        String queue = Listeners.queueOf(name);
        String consumer = consumer(language, queue);
        Listeners listeners = listeners(which);
        Optional<String> password = listeners.add(name, types, newPassword);
        save(which, listeners);
        out().print(consumer);
        out().flush();
        err().printf("The queue %s is bound to %s.%n", queue, String.join(", ", types));
        var broker = listeners.broker();
        password.ifPresentOrElse(
                it -> err().printf(
                                "Save these credentials. They are shown only once:%n  export"
                                        + " BROKER_URI=%s://%s:%s@%s:%s/%s%n",
                                broker.isSSL() ? "amqps" : "amqp",
                                queue,
                                it,
                                broker.getHost(),
                                broker.getPort(),
                                ManagementApi.encoded(broker.getVirtualHost())),
                () -> err().println("The credentials are unchanged. To generate a new password, add --new-password."));
        if (password.isPresent()
                && ToolsContainer.current().isPresent()
                && broker.getHost().equals("rabbitmq")) {
            err().printf(
                            "The host name %s works in this project's containers. Elsewhere, use the address at which"
                                    + " the broker's port is published, such as 127.0.0.1.%n",
                            broker.getHost());
        }
        if (broker.isSSL()) {
            err().println(
                            new NamedBroker(System.getenv()).isNamed()
                                    ? "If the broker requires them, set BROKER_CA to a PEM file with"
                                            + " its CA certificate, and BROKER_CERT to a PEM file with your"
                                            + " key and certificate."
                                    : tlsExports(LocalShop.get().certificates()));
        }
        err().println(
                        "The first line of the sample consumer shows how to run it. For details, see docs/shop/events.md.");
        return 0;
    }

    static String tlsExports(Certificates certificates) {
        String exports = "For TLS:%n  export BROKER_CA=%s%n  export BROKER_CERT=%s"
                .formatted(
                        quoted(certificates.authority()),
                        quoted(certificates.client().orElse(certificates.server())));
        return certificates.client().isPresent()
                ? exports
                : exports
                        + ("%nThis file contains the servers' private key. Do not share it. To get a"
                                        + " separate client certificate, run ./warren down, delete %s, and run"
                                        + " ./warren up --tls")
                                .formatted(certificates.folder());
    }

    private static String quoted(Path file) {
        return "'" + file.toString().replace("'", "'\\''") + "'";
    }

    public static String consumer(String language, String queue) throws IOException {
        String file = CONSUMERS.get(language);
        if (file == null) {
            throw new LocalException("BAD_OPTION", "--language must be python, node or java but was " + language);
        }
        try (var text = ListenerCommand.class.getResourceAsStream("/consumers/" + file)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8).replace("NAME.listener", queue);
        }
    }

    @Command(name = "list", description = "List the listeners with their message counts and event types.")
    int list(@Mixin SystemOptions which) {
        List<String> all = listeners(which).list();
        out().println(all.isEmpty() ? "There are no listeners." : String.join("\n", all));
        return 0;
    }

    @Command(name = "redrive", description = "Move a listener's dead letters back to its queue.")
    int redrive(
            @Mixin SystemOptions which,
            @Parameters(paramLabel = "NAME", description = "The listener name, as shown by listener list.") String name)
            throws IOException, TimeoutException, InterruptedException {
        out().println(listeners(which).redrive(name) + " redriven");
        return 0;
    }

    @Command(
            name = "remove",
            description = "Delete a listener's broker user and queues, including all messages in them.")
    int remove(
            @Mixin SystemOptions which,
            @Parameters(paramLabel = "NAME", description = "The listener name, as shown by listener list.")
                    String name) {
        Listeners listeners = listeners(which);
        listeners.remove(name);
        save(which, listeners);
        out().println(name + " was removed.");
        return 0;
    }

    /** A copy of {@code .warren} lacks the data of a broker in Docker. For containers, the backup saves the listeners. */
    private static void save(SystemOptions which, Listeners listeners) {
        if (!which.isCompose() && !new NamedBroker(System.getenv()).isNamed()) {
            SavedListeners.save(listeners.admin(), LocalShop.get().savedListeners());
        }
    }

    private static Listeners listeners(SystemOptions which) {
        var foreign = new NamedBroker(System.getenv());
        if (!which.hasComposeOption() && foreign.isNamed()) {
            return foreign.listeners();
        }
        if (which.isCompose()) {
            var system = which.brokerOfContainers();
            return new Listeners(system.admin(), system.administrator());
        }
        return LocalShop.get().listeners();
    }
}
