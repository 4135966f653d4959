package dev.warren.system.launcher;

import dev.warren.fixtures.EarlyStart;
import dev.warren.fixtures.RabbitCluster;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementApi.QueueView;
import dev.warren.system.launcher.BrokerSearch.TakenBroker;
import dev.warren.system.launcher.State.Broker;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.Definitions;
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

/** Finds or starts a broker: the configured one, a running one, a container, or the installed or cached RabbitMQ. */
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
     * Returns once the broker responds. Everything that it starts is registered with the undo.
     *
     * @param known the broker that running services use; null if none is running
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

    /** Creates the users, permissions and topology of every service. */
    public String importDefinitions(State state) {
        Broker broker = state.broker();
        ManagementApi admin = admin(broker).duringStartup();
        admin.createVhost(broker.vhost());
        String definitions = SystemTopology.definitions(
                broker.vhost(), state.all().stream().map(Service::described).toList());
        FreeOrderBindings.check(admin, broker.vhost(), definitions);
        Definitions.importInto(admin, home::secret, definitions);
        return admin.queues(broker.vhost()).size() + " queues";
    }

    /** Returns the queues of services that no longer belong to the system. */
    List<String> absent(State state) {
        Set<String> present = state.all().stream()
                .flatMap(service -> service.described().participant().queues().keySet().stream())
                .collect(Collectors.toSet());
        return admin(state.broker()).duringStartup().queues(state.broker().vhost()).stream()
                .map(QueueView::name)
                .filter(queue -> queue.endsWith(".events") && !present.contains(queue))
                .toList();
    }

    ManagementApi admin(Broker broker) {
        return new ManagementApi(
                URI.create(broker.managementUrl()), broker.managementUser(), home.secret(ADMIN_SECRET));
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
     * Stops the broker if the launcher has started it.
     *
     * @return false if it had to be killed
     */
    public boolean stop() {
        if (container.isRunning()) {
            container.stop();
        }
        return RabbitCluster.stop(running());
    }
}
