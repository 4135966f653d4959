package dev.warren.system.launcher;

import dev.warren.local.EarlyStart;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.RabbitAdmin.QueueView;
import dev.warren.local.RabbitCluster;
import dev.warren.local.RabbitNode;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.launcher.BrokerSearch.TakenBroker;
import dev.warren.system.launcher.State.Broker;
import dev.warren.system.topology.FreeOrderBindings;
import dev.warren.system.topology.SystemTopology;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds or starts a broker: the one that was named, one that is there, a container, the installed or cached RabbitMQ. */
public final class BrokerPart {
    static final String VHOST = EarlyStart.VHOST;
    public static final String ADMIN_SECRET = "broker-admin";

    private final Home home;
    private final ForeignBroker foreign;
    private final ContainerBroker container;
    private final BrokerSearch search;

    BrokerPart(Home home, Map<String, String> environment) {
        this.home = home;
        this.foreign = new ForeignBroker(home, environment);
        this.container = new ContainerBroker(home);
        this.search = new BrokerSearch(home, foreign, container);
    }

    /**
     * What a service has to know of a broker, whoever has started it.
     *
     * @param addresses of every node, as the management URIs are
     */
    public static Map<String, String> environment(
            String addresses, String managementUris, String vhost, String user, String password) {
        return Map.of(
                "RABBITMQ_ADDRESSES",
                addresses,
                "BROKER_URI",
                "amqp://%s:%s@%s/%s"
                        .formatted(
                                user,
                                RabbitAdmin.encoded(password),
                                addresses.replaceFirst(",.*", ""),
                                RabbitAdmin.encoded(vhost)),
                "MESSAGING_MANAGEMENT_URI",
                managementUris,
                "RABBITMQ_VIRTUAL_HOST",
                vhost,
                "RABBITMQ_USERNAME",
                user,
                "RABBITMQ_PASSWORD",
                password);
    }

    boolean isRunning(Broker broker) {
        return switch (broker.kind()) {
            case NODE -> broker.process() != null && broker.process().isAlive();
            case CONTAINER -> container.isRunning();
            case NAMED, FOUND -> Ports.answers(broker.host(), broker.port());
        };
    }

    /**
     * Lets the broker be three nodes from its next start on, for as long as its data are kept.
     *
     * @throws LocalException {@code BROKER_NOT_OURS} or {@code RUNS_ALONE}
     */
    public void becomeCluster() {
        if (foreign.isNamed()) {
            throw new LocalException(
                    "BROKER_NOT_OURS",
                    "--cluster starts a local broker, but WARREN_AMQP_URI points to an external"
                            + " one. Unset the variable or omit --cluster.");
        }
        if (cluster().isEmpty()) {
            if (isOursRunning()) {
                throw new LocalException(
                        "RUNS_ALONE", "the broker is already running as a single node. Run ./warren down first.");
            }
            RabbitCluster.in(home.broker(), VHOST);
        }
    }

    private Optional<RabbitCluster> cluster() {
        return RabbitCluster.find(home.broker());
    }

    /**
     * Returns once the broker answers. Whatever it starts, it starts through the undo.
     *
     * @param known where services that still run look for it; null when none does
     * @param booting receives the address of a single local node just before that node is started
     */
    TakenBroker ensure(@Nullable Broker known, Undo undo, Consumer<String> progress, Consumer<Broker> booting) {
        return foreign.isNamed()
                ? new TakenBroker(foreign.named(), List.of())
                : search.ensure(cluster(), known, undo, progress, booting);
    }

    /**
     * Returns the virtual host that {@link #ensure} would take on a broker that is not ours, if it has queues.
     *
     * @param fresh whether the local data, which can bind the system to our own broker, is deleted first
     */
    public Optional<UsedVhost> usedForeignVhost(boolean fresh) {
        boolean takesOurs = !foreign.isNamed() && !fresh && (cluster().isPresent() || search.prefersOurs());
        return takesOurs ? Optional.empty() : foreign.administrator().flatMap(it -> UsedVhost.find(it, VHOST));
    }

    /** Makes users, rights and topology for every service. */
    public String importDefinitions(State state) {
        Broker broker = state.broker();
        RabbitAdmin admin = admin(broker).duringStartup();
        admin.createVhost(broker.vhost());
        String definitions = SystemTopology.definitions(
                broker.vhost(), state.all().stream().map(Service::described).toList());
        FreeOrderBindings.check(admin, broker.vhost(), definitions);
        Definitions.importInto(admin, home::secret, definitions);
        return admin.queues(broker.vhost()).size() + " queues";
    }

    /** The queues of services that were there before and do not belong to the system any more. */
    List<String> absent(State state) {
        Set<String> present = state.all().stream()
                .flatMap(service -> service.described().participant().queues().keySet().stream())
                .collect(Collectors.toSet());
        return admin(state.broker()).duringStartup().queues(state.broker().vhost()).stream()
                .map(QueueView::name)
                .filter(queue -> queue.endsWith(".events") && !present.contains(queue))
                .toList();
    }

    RabbitAdmin admin(Broker broker) {
        return new RabbitAdmin(URI.create(broker.managementUrl()), broker.managementUser(), home.secret(ADMIN_SECRET));
    }

    public boolean isOursRunning() {
        return !running().isEmpty() || container.isRunning();
    }

    private List<RabbitNode> running() {
        return cluster()
                .map(RabbitCluster::running)
                .orElseGet(() -> RabbitNode.attach(home.broker()).stream().toList());
    }

    /**
     * Stops the broker if it is ours.
     *
     * @return whether it ended by itself
     */
    public boolean stop() {
        if (container.isRunning()) {
            container.stop();
        }
        return RabbitCluster.stop(running());
    }
}
