package dev.warren.system.rig;

import dev.warren.fixtures.BuiltJar;
import dev.warren.fixtures.MailSink;
import dev.warren.fixtures.Together;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.check.collect.SinkMails;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.ConsoleToken;
import dev.warren.system.launcher.ServiceEnvironment;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An isolated shop on free ports and in one folder: {@link IsolatedServers}, a mail sink, and the four services as
 * processes that reach the broker and the database through proxies. Each service has one instance unless more are
 * added. Everything ends with this JVM at the latest. Thread-safe.
 */
public final class Rig implements AutoCloseable {
    /** The login with which the services call the console of an added service. */
    public static final String CONSOLE_TOKEN = "token-of-the-rig";

    /** Enough to check every mail of the longest run. */
    private static final int MAILS = 300_000;

    private final Site site;
    private final IsolatedServers servers;
    private final Database database;
    private final MailSink mails;
    private final MailGate mailGate;
    private final StripeStandIn stripe = new StripeStandIn();
    private final AtomicInteger numbers = new AtomicInteger();
    private final Map<String, AtomicInteger> kills = new ConcurrentHashMap<>();
    private final Map<String, List<ServiceProcess>> instances = new LinkedHashMap<>();
    private final List<ServiceProcess> guests = new CopyOnWriteArrayList<>();

    Rig(Site site, RigBroker broker) {
        this(site, _ -> broker);
    }

    private Rig(Site site, Function<Path, RigBroker> newBroker) {
        this.site = site;
        endWhatRunsFrom(programs());
        servers = new IsolatedServers(site.folder(), site.programs(), site.services(), newBroker);
        database = servers.database();
        mails = MailSink.keeping(MAILS);
        mailGate = MailGate.before(mails.smtpPort());
        servers.beforeClose(this::end);
        servers.start();
        PrivateFile.createFolders(site.folder().resolve("logs"));
        for (Participant participant : SystemTopology.PARTICIPANTS) {
            String name = participant.name();
            instances.put(name, new CopyOnWriteArrayList<>(List.of(instance(name, name, site.project()))));
        }
        stripe.webhooks().to(service("order-service").uri().resolve("/webhooks/stripe"));
        for (var described : site.guests()) {
            var guest = instance(
                    Program.of(described, programs()), described.participant().name(), described.isOfEngine());
            guests.add(guest);
            if (described.isOfEngine()) {
                instances.put(guest.name(), List.of(guest));
            }
        }
    }

    /**
     * A rig whose broker and database run, with nothing in them, and whose services do not yet. Ends what an earlier rig has left
     * in that folder. Blocks some fifteen seconds.
     */
    public static Rig at(Site site) {
        return new Rig(site, folder -> Broker.forTests(folder, false, site.services()));
    }

    /** Like {@link #at}, with a cluster of three nodes. The proxies lead only to the first node. */
    public static Rig onCluster(Site site) {
        return new Rig(site, folder -> Broker.forTests(folder, true, site.services()));
    }

    /** Those that the rig starts. */
    private Path programs() {
        return site.folder().resolve("running");
    }

    private ServiceProcess instance(String service, String label, Path project) {
        var built = new BuiltJar(project, programs().resolve(project.getFileName()), service);
        return instance(Program.of(service, built, label.equals(service)), label, true);
    }

    /** @param rowsOnly whether it must refuse to work with the role that makes its tables */
    private ServiceProcess instance(Program program, String label, boolean rowsOnly) {
        String service = program.service();
        RigBroker broker = servers.anyBroker();
        var toBroker = TcpProxy.to(broker.port());
        var toDatabase = TcpProxy.to(database.port());
        var environment = new HashMap<>(database.environment(service, toDatabase.port()));
        environment.putAll(broker.environment(service, toBroker.port()));
        environment.putAll(ServiceEnvironment.smtpPort(mailGate.port()));
        environment.put("MESSAGING_REGISTRY_INTERVAL", "500ms");
        environment.put("MESSAGING_REGISTRY_EXPIRY", "1500ms");
        environment.put("WARREN_SETTINGS_FILE", settings().toString());
        environment.put(ConsoleToken.VARIABLE, CONSOLE_TOKEN);
        environment.put("MESSAGING_MIGRATIONS_BY_OWNER_ONLY", Boolean.toString(rowsOnly));
        if (paysWithStripe()) {
            environment.putAll(StripeStandIn.environment(stripe.uri()));
        } else {
            // A secured payment-service has no default.
            environment.put("PAYMENTS_PROVIDER", "simulated");
        }
        environment.putAll(site.environment());
        return new ServiceProcess(
                program,
                site.folder().resolve("logs").resolve(label + ".log"),
                environment,
                new ServiceProcess.Proxies(toBroker, toDatabase),
                kills(service));
    }

    private AtomicInteger kills(String service) {
        return kills.computeIfAbsent(service, _ -> new AtomicInteger());
    }

    /** A rig whose JVM was killed could not end its services. */
    private static void endWhatRunsFrom(Path folder) {
        ProcessHandle.allProcesses()
                .filter(process ->
                        process.info().commandLine().orElse("").contains(folder.toAbsolutePath() + File.separator))
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** Starts every instance and blocks until all are ready and know each other. */
    public Rig start() {
        allProcesses().forEach(ServiceProcess::launch);
        awaitReady();
        return this;
    }

    /** Blocks until every instance is ready, and its registry lists exactly the running instances. */
    public void awaitReady() {
        allProcesses().forEach(ServiceProcess::awaitReady);
        var all = services().stream().map(ServiceProcess::instance).collect(Collectors.toSet());
        services().forEach(service -> service.awaitRegistry(all, !guests.isEmpty()));
    }

    /** The names of the services, in the order in which an order meets them. */
    public Set<String> names() {
        return instances.keySet();
    }

    /** Every instance of every service, by service. */
    public Collection<ServiceProcess> services() {
        return instances.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the added services. Those with Warren's HTTP layer are also among the {@link #services}. */
    public List<ServiceProcess> guests() {
        return List.copyOf(guests);
    }

    private Stream<ServiceProcess> allProcesses() {
        return Stream.concat(services().stream(), guests.stream()).distinct();
    }

    /** The instances of a service; the one that was there from the beginning comes first. */
    public List<ServiceProcess> instances(String service) {
        return List.copyOf(named(service));
    }

    /** The only instance of a service, or the first of several. */
    public ServiceProcess service(String name) {
        return named(name).getFirst();
    }

    private List<ServiceProcess> named(String service) {
        List<ServiceProcess> named = instances.get(service);
        if (named == null) {
            throw new LocalException(
                    "NO_SUCH_SERVICE", "The service must be one of %s but was %s".formatted(names(), service));
        }
        return named;
    }

    /**
     * Adds an instance of a service, with a separate port and proxies, for the caller to launch.
     *
     * @throws LocalException {@code NO_SUCH_SERVICE}
     */
    public ServiceProcess add(String service) {
        return add(service, site.project());
    }

    /** The same of another version of the service, which Maven has built in that folder. */
    public ServiceProcess add(String service, Path project) {
        var added = instance(service, service + "-" + numbers.incrementAndGet(), project);
        named(service).add(added);
        return added;
    }

    /** Returns another instance of an added service that has a {@code run} command, for the caller to launch. */
    public ServiceProcess addGuest(String name) {
        var described = site.guests().stream()
                .filter(it -> it.participant().name().equals(name))
                .findFirst()
                .orElseThrow();
        var added = instance(Program.of(described, programs()), name + "-" + numbers.incrementAndGet(), false);
        guests.add(added);
        return added;
    }

    /** Ends an instance, gracefully if it still runs, and forgets it. Blocks until it has ended. */
    public void remove(ServiceProcess instance) {
        instance.close();
        named(instance.name()).remove(instance);
    }

    /** How often an instance of a service was killed, or the database ended under it: what it had done outside may not be recorded. */
    public int interruptions(String service) {
        return kills(service).get() + database.ends();
    }

    public Edge edge(String service) {
        return service(service).edge();
    }

    boolean hasOwnBroker() {
        return servers.anyBroker() instanceof Broker;
    }

    public Broker broker() {
        return servers.broker();
    }

    public Database database() {
        return database;
    }

    /** Returns the fake Stripe server, which the services use only with {@link Site#withStripe}. */
    public StripeStandIn stripe() {
        return stripe;
    }

    public boolean paysWithStripe() {
        return "stripe".equals(site.environment().get("PAYMENTS_PROVIDER"));
    }

    /** The changes of settings that all its services follow. */
    public Path settings() {
        return site.folder().resolve("settings.jsonl").toAbsolutePath();
    }

    public MailSink mails() {
        return mails;
    }

    /** What stands between the services and the mail sink. */
    public MailGate mailGate() {
        return mailGate;
    }

    /** Returns the addresses of the running parts, for the consistency checker. */
    public LiveSystem live() {
        return new LiveSystem(
                site.services().stream()
                        .filter(it -> it.isOfEngine()
                                || database.hasTablesOfTheEngine(
                                        it.participant().name()))
                        .map(DescribedService::participant)
                        .toList(),
                database::connect,
                broker().admin(),
                broker().vhost(),
                broker().administrator(),
                new SinkMails(mails.uri()),
                () -> StripeLedger.entries(stripe.books().lines()),
                running(ServiceProcess::edge),
                running(ServiceProcess::pid));
    }

    private <T> Map<String, T> running(Function<ServiceProcess, T> part) {
        return services().stream()
                .filter(ServiceProcess::isAlive)
                .collect(Collectors.toMap(ServiceProcess::instance, part));
    }

    /** Kills all processes without a graceful shutdown of the services. Data and logs stay in the folder. */
    @Override
    public void close() {
        servers.close();
    }

    private void end() {
        Together.run(allProcesses().<Runnable>map(service -> service::abandon));
        mailGate.close();
        stripe.close();
        mails.close();
    }
}
