package dev.warren.system.launcher;

import dev.warren.fixtures.BrokerCache;
import dev.warren.fixtures.BrokerData;
import dev.warren.fixtures.EarlyStart;
import dev.warren.fixtures.RabbitCluster;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.launcher.State.Broker;
import dev.warren.system.launcher.State.BrokerKind;
import dev.warren.system.launcher.State.Peer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Uses a running broker or starts one, if none is configured. */
record BrokerSearch(Home home, ForeignBroker foreign, ContainerBroker container) {
    private static final List<String> RUNS = List.of("it is already running");

    /** See {@link BrokerPart#ensure}. */
    TakenBroker ensure(
            Optional<RabbitCluster> cluster,
            @Nullable Broker known,
            Undo undo,
            Consumer<String> progress,
            Consumer<Broker> booting) {
        Optional<String> startedEarly = takeReasonForEarlyStart();
        if (cluster.isPresent()) {
            return ensure(cluster.get(), known, undo, progress);
        }
        Optional<RabbitNode> node = RabbitNode.attach(home.broker());
        if (node.isPresent()) {
            return new TakenBroker(of(node.get()), startedEarly.map(List::of).orElse(RUNS));
        }
        if (data().belongsToCachedBroker()) {
            var cached = new BrokerChoice(BrokerKind.NODE, "the downloaded broker holds the data of the previous run");
            return start(cached, ports(known), undo, progress, booting);
        }
        if (container.isRunning()) {
            BrokerPorts ports = container.ports();
            if (container.admin(password(), ports).admitsUs()) {
                return new TakenBroker(contained(ports), RUNS);
            }
            // The stored password was lost. The container gets a new one when it starts.
            container.stop();
        }
        boolean tls = Certificates.of(home.broker()).isPresent();
        BrokerKind last = tls ? null : lastOfOurs();
        Optional<Broker> found = tls || last != null ? Optional.empty() : foreign.found();
        var choice = BrokerChoice.of(found.isPresent(), last, tls, () -> container.hindrance(progress));
        return choice.kind() == BrokerKind.FOUND
                ? new TakenBroker(found.orElseThrow(), List.of(choice.why()))
                : start(choice, ports(known), undo, progress, booting);
    }

    /** Returns whether {@link #ensure} takes our own broker without looking for another. */
    boolean prefersOurs() {
        return RabbitNode.attach(home.broker()).isPresent()
                || data().belongsToCachedBroker()
                || container.isRunning()
                || lastOfOurs() != null;
    }

    /** Returns the kind of our own broker if that has the queues of the local data. */
    private @Nullable BrokerKind lastOfOurs() {
        boolean isNode = Files.exists(nodeWasLast());
        if (!isNode && !home.hasSecret("container")) {
            return null;
        }
        // Earlier releases moved on to a broker that they found. Only the stored password shows that.
        if (foreign.administrator()
                .filter(it -> it.password().equals(password()))
                .isPresent()) {
            return null;
        }
        return isNode ? BrokerKind.NODE : BrokerKind.CONTAINER;
    }

    /** Deletes the reason, because for every later command the node is already running. */
    private Optional<String> takeReasonForEarlyStart() {
        Path file = EarlyStart.reasonForNode(home.local());
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        } finally {
            Folders.delete(file);
        }
    }

    private TakenBroker start(
            BrokerChoice choice, BrokerPorts ports, Undo undo, Consumer<String> progress, Consumer<Broker> booting) {
        List<String> elsewhere = whyNotOnTheUsual(ports);
        String why = choice.why();
        BrokerData data = data();
        if (choice.kind() == BrokerKind.CONTAINER) {
            if (undo.starting(() -> container.start(password(), ports), started -> container.stop())) {
                Folders.delete(nodeWasLast());
                List<String> details = Stream.concat(container.whyNotTheTestedImage().stream(), elsewhere.stream())
                        .toList();
                return new TakenBroker(contained(ports), append(why, details));
            }
            why = "Docker containers are unreachable from this machine";
        }
        RabbitInstallation installation = data.installation(why, progress);
        RabbitNode node = RabbitNode.in(home.broker(), BrokerPart.VHOST);
        booting.accept(planned(node, ports));
        undo.starting(() -> node.start(installation, ports.amqp(), ports.management()), RabbitNode::stop);
        PrivateFile.write(nodeWasLast(), "");
        return new TakenBroker(of(node), append(why, elsewhere));
    }

    private TakenBroker ensure(RabbitCluster cluster, @Nullable Broker known, Undo undo, Consumer<String> progress) {
        if (Certificates.of(home.broker()).isPresent()) {
            throw new LocalException(
                    "NO_TLS_IN_CLUSTER",
                    "--tls supports only a single-node broker, but the local broker is a three-node"
                            + " cluster. Use --no-tls, or delete the local data with --fresh and omit"
                            + " --cluster.");
        }
        RabbitNode first = cluster.nodes().getFirst();
        boolean runs = first.isRunning();
        BrokerPorts ports = runs ? new BrokerPorts(first.amqpPort(), first.managementPort()) : ports(known);
        List<String> elsewhere = runs ? RUNS : whyNotOnTheUsual(ports);
        RabbitInstallation installation = data().installation("--cluster requires local nodes", progress);
        undo.starting(() -> cluster.start(installation, ports.amqp(), ports.management()), RabbitCluster::stop);
        return new TakenBroker(of(first).with(peers(cluster.nodes())), elsewhere);
    }

    /**
     * Exists if the last broker was a local node. A stopped broker holds the messages of unfinished orders, so the same
     * one is started again.
     */
    private Path nodeWasLast() {
        return EarlyStart.nodeWasLast(home.broker());
    }

    private BrokerData data() {
        return new BrokerData(home.local(), BrokerCache.ofUser());
    }

    private String password() {
        return home.secret(BrokerPart.ADMIN_SECRET);
    }

    private BrokerPorts ports(@Nullable Broker known) {
        if (known == null) {
            return BrokerPorts.free(home);
        }
        BrokerPorts ports = BrokerPorts.of(known);
        String purpose = "%s (the running services are configured to use this port)";
        PortHolder.requireFree(Map.of(
                ports.amqp(),
                purpose.formatted("the broker"),
                ports.management(),
                purpose.formatted("the broker's management API")));
        return ports;
    }

    private static List<String> whyNotOnTheUsual(BrokerPorts ports) {
        int usual = BrokerPorts.USUAL.amqp();
        if (ports.amqp() == usual) {
            return List.of();
        }
        return Ports.isFree(usual)
                ? List.of("this checkout keeps the port of its previous run")
                : List.of("port " + usual + " is in use by "
                        + PortHolder.of(usual).map(PortHolder::name).orElse("another process"));
    }

    private static List<String> append(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    private Broker contained(BrokerPorts ports) {
        return Broker.of(BrokerKind.CONTAINER, "127.0.0.1", ports.amqp(), container.admin(password(), ports), null);
    }

    private Broker planned(RabbitNode node, BrokerPorts ports) {
        String scheme = Certificates.of(home.broker()).isPresent() ? "https" : "http";
        var admin = new ManagementApi(
                URI.create(scheme + "://127.0.0.1:" + ports.management()),
                node.admin().user(),
                node.admin().password());
        return Broker.of(BrokerKind.NODE, "127.0.0.1", ports.amqp(), admin, null);
    }

    private Broker of(RabbitNode node) {
        ManagementApi admin = node.admin();
        home.keepSecret(BrokerPart.ADMIN_SECRET, admin.password());
        RunningProcess process = node.process().orElseThrow();
        return Broker.of(BrokerKind.NODE, "127.0.0.1", node.amqpPort(), admin, process);
    }

    /** Returns all nodes but the first. */
    private static List<Peer> peers(List<RabbitNode> nodes) {
        return IntStream.range(1, nodes.size())
                .mapToObj(i -> new Peer(
                        "broker-" + (i + 1),
                        nodes.get(i).amqpPort(),
                        nodes.get(i).admin().uri().toString(),
                        nodes.get(i).process().orElseThrow()))
                .toList();
    }

    /**
     * The broker that {@code up} uses if none is configured, and it has not started one. Pure.
     *
     * @param why in words that follow "because"
     */
    record BrokerChoice(BrokerKind kind, String why) {

        /**
         * @param last the kind of our own broker, if that holds what was under way
         * @param tls whether the broker needs a certificate, which only a private node gets
         * @param hindrance why no container can be started, empty when one can; asked only if that matters, as it may take long
         * @throws LocalException {@code BROKER_UNREACHABLE} if the queues are in Docker, which is unavailable
         */
        static BrokerChoice of(
                boolean admitted, @Nullable BrokerKind last, boolean tls, Supplier<Optional<String>> hindrance) {
            if (tls) {
                return new BrokerChoice(BrokerKind.NODE, "--tls requires a local node");
            }
            if (last == BrokerKind.CONTAINER) {
                hindrance.get().ifPresent(why -> {
                    throw new LocalException(
                            "BROKER_UNREACHABLE",
                            ("the queues of the local data are in the broker in Docker, but %s. Start Docker, or delete"
                                            + " the data with --fresh.")
                                    .formatted(why));
                });
            }
            if (last != null) {
                return new BrokerChoice(last, "it holds the data of the previous run");
            }
            if (admitted) {
                return new BrokerChoice(BrokerKind.FOUND, "it accepts the administrator credentials");
            }
            return hindrance
                    .get()
                    .map(why -> new BrokerChoice(BrokerKind.NODE, why))
                    .orElseGet(() -> new BrokerChoice(BrokerKind.CONTAINER, "Docker is available"));
        }
    }

    /**
     * The broker that {@code up} has found or started.
     *
     * @param why in words that follow "because"; empty if the user configured it
     */
    record TakenBroker(Broker broker, List<String> why) {

        /** Describes the broker and the reason for it in one line. */
        String describe(String version) {
            String what = broker.peers().isEmpty()
                    ? switch (broker.kind()) {
                        case NAMED -> "configured by WARREN_AMQP_URI";
                        case FOUND -> "an existing broker";
                        case CONTAINER -> "in a container";
                        case NODE -> "a local node";
                    }
                    : "a cluster of " + (1 + broker.peers().size()) + " local nodes";
            return "RabbitMQ " + version + ", " + what + ", on port " + broker.port()
                    + (why.isEmpty() ? "" : ", because " + String.join(" and ", why));
        }
    }
}
