package dev.warren.system.launcher;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.shop.Service;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code up} has started or found, without any secret. Immutable.
 *
 * @param startedBroker null until it is there, as {@code startedDatabase} and {@code startedMail} are
 * @param services by the label of the instance
 * @param guests the services that {@code --with} brought along
 * @param secured whether they ask for tokens
 * @param tls whether all of it speaks TLS
 * @param ports where the services and the mail sink listen
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record State(
        @JsonProperty("broker") @Nullable Broker startedBroker,
        @JsonProperty("database") @Nullable Database startedDatabase,
        @JsonProperty("mail") @Nullable Mail startedMail,
        Map<String, ServiceRun> services,
        List<Service> guests,
        boolean secured,
        boolean tls,
        ChosenPorts ports) {
    public static final State NOTHING =
            new State(null, null, null, Map.of(), List.of(), false, false, ChosenPorts.DEFAULT);

    public State {
        // The files of earlier releases lack these.
        guests = List.copyOf(Objects.requireNonNullElse(guests, List.of()));
        ports = Objects.requireNonNullElse(ports, ChosenPorts.DEFAULT);
    }

    /** Call this only if the broker has been started. */
    public Broker broker() {
        return Objects.requireNonNull(startedBroker, "The broker has not been started");
    }

    /** Call this only if the database has been started. */
    public Database database() {
        return Objects.requireNonNull(startedDatabase, "The database has not been started");
    }

    /** Call this only if the mail sink has been started. */
    public Mail mail() {
        return Objects.requireNonNull(startedMail, "The mail sink has not been started");
    }

    public enum BrokerKind {
        /** Named by WARREN_AMQP_URI; not ours to stop. */
        NAMED,
        /** It was on port 5672 already; not ours to stop. */
        FOUND,
        /** A Docker container of ours. */
        CONTAINER,
        /** The installed RabbitMQ as a private node of ours. */
        NODE
    }

    /**
     * @param process of a private node that has booted, otherwise null
     * @param peers the other nodes of a cluster of ours
     */
    public record Broker(
            BrokerKind kind,
            String host,
            int port,
            String vhost,
            String managementUrl,
            String managementUser,
            @Nullable RunningProcess process,
            List<Peer> peers) {

        public Broker {
            peers = List.copyOf(Objects.requireNonNullElse(peers, List.of()));
        }

        static Broker of(
                BrokerKind kind, String host, int port, ManagementApi admin, @Nullable RunningProcess process) {
            return new Broker(
                    kind, host, port, BrokerPart.VHOST, admin.uri().toString(), admin.user(), process, List.of());
        }

        Broker with(List<Peer> newPeers) {
            return new Broker(kind, host, port, vhost, managementUrl, managementUser, process, newPeers);
        }

        /** Where clients find it, node by node. */
        String addresses() {
            return ofEachNode(host + ":" + port, peer -> "127.0.0.1:" + peer.port());
        }

        String managementUrls() {
            return ofEachNode(managementUrl, Peer::managementUrl);
        }

        private String ofEachNode(String ofFirst, Function<Peer, String> ofPeer) {
            return Stream.concat(Stream.of(ofFirst), peers.stream().map(ofPeer)).collect(Collectors.joining(","));
        }

        @JsonIgnore
        public boolean isOurs() {
            return kind == BrokerKind.CONTAINER || kind == BrokerKind.NODE;
        }
    }

    /** Another node of the broker, on this machine. */
    public record Peer(String label, int port, String managementUrl, RunningProcess process) {}

    /**
     * @param urls by service, without credentials
     * @param process of our own server, or null when every URL was given
     */
    public record Database(
            Map<String, String> urls, @Nullable RunningProcess process) {}

    public record Mail(int smtpPort, String url, RunningProcess process) {}

    /**
     * @param startedAt in epoch milliseconds; 0 if an earlier release started the process
     * @param debugger the address to which a debugger can attach, or null
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record ServiceRun(
            int port,
            RunningProcess process,
            long startedAt,
            @Nullable String debugger) {}

    State with(Broker newBroker) {
        return new State(newBroker, startedDatabase, startedMail, services, guests, secured, tls, ports);
    }

    State with(Database newDatabase) {
        return new State(startedBroker, newDatabase, startedMail, services, guests, secured, tls, ports);
    }

    State with(Mail newMail) {
        return new State(startedBroker, startedDatabase, newMail, services, guests, secured, tls, ports);
    }

    State with(Instance instance, ServiceRun run) {
        Map<String, ServiceRun> runs = new LinkedHashMap<>(services);
        runs.put(instance.label(), run);
        return new State(startedBroker, startedDatabase, startedMail, runs, guests, secured, tls, ports);
    }

    public State with(List<Service> newGuests) {
        return new State(startedBroker, startedDatabase, startedMail, services, newGuests, secured, tls, ports);
    }

    public State with(ChosenPorts newPorts) {
        return new State(startedBroker, startedDatabase, startedMail, services, guests, secured, tls, newPorts);
    }

    public State withSecurity(boolean isSecured, boolean hasTls) {
        return new State(startedBroker, startedDatabase, startedMail, services, guests, isSecured, hasTls, ports);
    }

    /** Makes this JVM trust the system's certificates. Call it before the first request. */
    public void trustHere(Home home) {
        if (tls) {
            home.certificates().useHere();
        }
    }

    /** Where a service answers on this machine. */
    public String url(int port) {
        return (tls ? "https" : "http") + "://127.0.0.1:" + port;
    }

    /** Returns the URL of the service's first instance. */
    public String url(Service service) {
        return url(ports.of(service));
    }

    public State without(Instance instance) {
        Map<String, ServiceRun> runs = new LinkedHashMap<>(services);
        runs.remove(instance.label());
        return new State(startedBroker, startedDatabase, startedMail, runs, guests, secured, tls, ports);
    }

    /** Every service that belongs to it, whether it runs or not. */
    public List<Service> all() {
        return Stream.concat(Service.ALL.stream(), guests.stream()).toList();
    }

    public List<Instance> instances() {
        return services.keySet().stream()
                .map(label -> Instance.of(label, all()))
                .flatMap(Optional::stream)
                .sorted(Comparator.<Instance>comparingInt(it -> it.service().place())
                        .thenComparing(Instance::number))
                .toList();
    }

    /** The last start of an instance that is among {@link #instances()}. */
    public ServiceRun run(Instance instance) {
        return started(instance).orElseThrow();
    }

    /** The last start of an instance; empty if there was none. */
    public Optional<ServiceRun> started(Instance instance) {
        return Optional.ofNullable(services.get(instance.label()));
    }

    Optional<ServiceRun> running(Service service) {
        return instances().stream()
                .filter(instance -> instance.service().equals(service))
                .filter(this::runs)
                .map(this::run)
                .findFirst();
    }

    public boolean runs(Instance instance) {
        return started(instance).filter(run -> run.process().isAlive()).isPresent();
    }
}
