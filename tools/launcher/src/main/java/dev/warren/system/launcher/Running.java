package dev.warren.system.launcher;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.fixtures.EventSource;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementApi.QueueView;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.check.collect.SinkMails;
import dev.warren.system.http.Edge;
import dev.warren.system.shop.DeadLetterClient;
import dev.warren.system.shop.DeadLetterOperations;
import dev.warren.system.shop.DeadLetterSource;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.StoredLetters;
import dev.warren.system.topology.DescribedService;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The system that {@code up} has started, for commands that use it. */
public final class Running implements DeadLetterSource {

    private final Home home;
    private final State state;

    private Running(Home home, State state) {
        this.home = home;
        this.state = state;
        state.trustHere(home);
    }

    /** @throws LocalException {@code NOT_RUNNING} when something of it does not run */
    public static Running in(Home home) {
        State state = StateFile.of(home).read();
        List<String> missing = Parts.of(home, System.getenv()).missing(state);
        if (!missing.isEmpty()) {
            throw notRunning(String.join(", ", missing));
        }
        return new Running(home, state);
    }

    /** Accepts a system that runs only in part, for the commands that are needed during an outage. */
    public static Running partlyIn(Home home) {
        return new Running(home, StateFile.of(home).read());
    }

    private static LocalException notRunning(String what) {
        return new LocalException("NOT_RUNNING", "not running: " + what + ". Run ./warren up");
    }

    @Override
    public List<Service> services() {
        return state.all();
    }

    /** Returns the services that are built like the shop's own. */
    public List<Participant> participants() {
        return services().stream()
                .filter(service ->
                        service.described().isOfEngine() || letters(service).isPresent())
                .map(Service::described)
                .map(DescribedService::participant)
                .toList();
    }

    /** @throws LocalException {@code NOT_RUNNING} when no instance of the service runs */
    public Edge edge(Service service) {
        return edge(url(service));
    }

    @Override
    public Optional<DeadLetterOperations> letters(Service service) {
        var described = service.described();
        if (described.isOfEngine()) {
            return Optional.of(DeadLetterClient.ofShop(url(service), token()));
        }
        return described.hasDatabase()
                ? StoredLetters.in(new DatabasePart(home, System.getenv()).of(service), described.participant())
                : Optional.empty();
    }

    private String url(Service service) {
        if (new Handover(home, service).exists()) {
            return state.url(service);
        }
        return state.url(state.running(service)
                .orElseThrow(() -> notRunning(service.label()))
                .port());
    }

    private Edge edge(String url) {
        var edge = new Edge(URI.create(url));
        return token().map(edge::with).orElse(edge);
    }

    /**
     * The live feed, to be opened.
     *
     * @param query empty, or beginning with a question mark
     * @throws LocalException {@code NOT_RUNNING} when no instance of order-service runs
     */
    public EventSource events(String query, EventSource.Listener listener) {
        return new EventSource(
                HttpClient.newHttpClient(),
                URI.create(url(Service.ORDER) + "/events" + query + (query.isEmpty() ? "?" : "&") + "positions=false"),
                // Each request gets a new token, because a feed ends when its token expires.
                request -> token().ifPresent(token -> request.header("Authorization", "Bearer " + token)),
                listener);
    }

    /**
     * Connects as the administrator, who may read what no service may.
     *
     * @throws LocalException {@code NOT_RUNNING} if the broker is not running
     */
    public ConnectionFactory administrator() {
        if (Parts.of(home, System.getenv()).missing(state).contains("broker")) {
            throw notRunning("broker");
        }
        State.Broker broker = state.broker();
        var factory = admin().connections(broker.host(), broker.port(), broker.vhost());
        if (state.tls()) {
            factory.useSslProtocol(home.certificates().context());
        }
        return factory;
    }

    @Override
    public Map<String, Long> messages(List<String> queues) {
        return queues.isEmpty()
                ? Map.of()
                : admin().queues(state.broker().vhost()).stream()
                        .filter(queue -> queues.contains(queue.name()))
                        .collect(Collectors.toMap(QueueView::name, QueueView::messages));
    }

    public ManagementApi admin() {
        return new BrokerPart(home, System.getenv()).admin(state.broker());
    }

    /** Where the checker finds its evidence. */
    public LiveSystem live() {
        State.Broker broker = state.broker();
        var databases = new DatabasePart(home, System.getenv());
        var edges = new LinkedHashMap<String, Edge>();
        for (Instance instance : state.instances()) {
            State.ServiceRun run = state.run(instance);
            boolean isReplaced = !instance.isFirst() && new Handover(home, instance.service()).exists();
            if (instance.service().described().isOfEngine() && !isReplaced) {
                edges.put(instance.service().at(run.port()), edge(state.url(run.port())));
            }
        }
        return new LiveSystem(
                participants(),
                service -> databases.of(Service.named(service, services())).getConnection(),
                admin(),
                broker.vhost(),
                administrator(),
                new SinkMails(URI.create(state.mail().url())),
                List::of,
                edges,
                Map.of());
    }

    public URI orders() {
        return URI.create(url(Service.ORDER));
    }

    public Edge users() {
        return edge(Service.USER);
    }

    /** Returns the token for clients, if the system is secured. */
    public Optional<String> token() {
        return new LocalTokens(home).ours(state);
    }

    /** The processes that run for it, as far as {@code up} knows them. */
    public Map<String, Long> pids() {
        var pids = new LinkedHashMap<String, Long>();
        state.services().forEach((name, run) -> pids.put(name, run.process().pid()));
        if (state.broker().process() != null) {
            pids.put("broker", state.broker().process().pid());
        }
        state.broker()
                .peers()
                .forEach(peer -> pids.put(peer.label(), peer.process().pid()));
        if (state.database().process() != null) {
            pids.put("database", state.database().process().pid());
        }
        pids.put("mail sink", state.mail().process().pid());
        new StripePart(home).running().ifPresent(process -> pids.put(StripePart.NAME, process.pid()));
        return pids;
    }

    public String whereToLookNext() {
        return """
                Where to look next:
                  %-22s the live page: view these orders, place more, or take the tour
                  %-22s the emails sent for these orders
                  %-22s queues and message rates; %s
                  %-22s the service logs with trace ids (or run ./warren logs)""".formatted(
                        state.url(Service.ORDER) + "/",
                        state.mail().url(),
                        state.broker().managementUrl(),
                        home.brokerSignIn(state.broker().managementUser()),
                        home.project().relativize(home.logs()) + "/");
    }
}
