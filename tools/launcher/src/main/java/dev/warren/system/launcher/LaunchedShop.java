package dev.warren.system.launcher;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.edge.security.TokenSigner;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.management.ManagementApi;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.http.Edge;
import dev.warren.system.restore.RestoredShop;
import dev.warren.system.restore.RestoredShop.Database;
import dev.warren.system.shop.DeadLetterSource;
import dev.warren.system.shop.LocalShop;
import dev.warren.system.shop.PaymentSources;
import dev.warren.system.shop.SecretFile;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.Listeners;
import dev.warren.system.topology.SavedListeners;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Gives the operator's commands the shop of {@code ./warren up}. */
public final class LaunchedShop implements LocalShop {
    private final Home home = Home.here();

    @Override
    public LiveSystem live() {
        return Running.in(home).live();
    }

    @Override
    public Edge edge(Service service) {
        return Running.partlyIn(home).edge(service);
    }

    @Override
    public DeadLetterSource deadLetters() {
        return Running.partlyIn(home);
    }

    @Override
    public List<Participant> participants() {
        return Running.partlyIn(home).participants();
    }

    @Override
    public Listeners listeners() {
        Running running = Running.partlyIn(home);
        ConnectionFactory connections = running.administrator();
        return new Listeners(running.admin(), connections);
    }

    @Override
    public PaymentSources payments() {
        State state = StateFile.of(home).read();
        var databases = new DatabasePart(home, System.getenv());
        if (state.startedDatabase() == null || !databases.isRunning(state.database())) {
            throw new LocalException("NOT_RUNNING", "not running: database. Run ./warren up");
        }
        state.trustHere(home);
        var fake = new StripePart(home);
        return new PaymentSources(
                databases.of(Service.ORDER),
                databases.of(Service.PAYMENT),
                LaunchSettings.read(home)
                        .orElse(LaunchSettings.NONE)
                        .overriddenBy(fake.isWanted() ? StripeStandIn.environment(fake.url()) : System.getenv()));
    }

    @Override
    public TokenSigner tokens() {
        if (!StateFile.of(home).read().secured()) {
            throw new LocalException(
                    "NOT_SECURED",
                    "the local services do not require tokens. To enable tokens, run ./warren down"
                            + " and then ./warren up --secure");
        }
        return SecretFile.signer(new LocalTokens(home).secretFile());
    }

    @Override
    public Optional<String> consoleCookie(URI url) {
        return new ConsoleToken(home).cookieFor(url);
    }

    @Override
    public Path settings() {
        return home.settings();
    }

    @Override
    public Path savedListeners() {
        return home.secrets().resolve(SavedListeners.FILE);
    }

    @Override
    public Certificates certificates() {
        return home.certificates();
    }

    @Override
    public Servers startServers(Consumer<String> progress) {
        CommandLock lock = CommandLock.in(home);
        Undo undo = Undo.armed(() -> {});
        Runnable stop = () -> {
            undo.run();
            lock.close();
        };
        try {
            return new Servers(start(undo, progress), stop);
        } catch (RuntimeException e) {
            stop.run();
            throw e;
        }
    }

    private RestoredShop start(Undo undo, Consumer<String> progress) {
        Parts parts = Parts.of(home, System.getenv());
        State stored = StateFile.of(home).read();
        if (stored.instances().stream().anyMatch(stored::runs)) {
            throw new LocalException(
                    "STILL_RUNNING", "the services are running. Run ./warren down first. Nothing was changed.");
        }
        if (parts.database().isNew()) {
            throw new LocalException(
                    "NOT_RESTORED", "%s has no databases. Put the backup in place first.".formatted(home.local()));
        }
        PreviousStart previous = PreviousStart.load(home);
        List<Service> guests =
                new AddedServices(previous.folders(home), List.of()).choose(List.of(), List.of(), folder -> {});
        State state = State.NOTHING.with(guests).withSecurity(previous.secured(), previous.tls());
        state.trustHere(home);
        List<Service> owners =
                state.all().stream().filter(it -> it.described().hasDatabase()).toList();
        progress.accept("Starting the database and the broker, but no service …");
        parts.database().ensure(owners, null, undo);
        State.Broker broker =
                parts.broker().ensure(null, undo, progress, booting -> {}).broker();
        parts.broker().importDefinitions(state.with(broker));

        ManagementApi admin = parts.broker().admin(broker).duringStartup();
        ConnectionFactory connections = admin.connections(broker.host(), broker.port(), broker.vhost());
        if (state.tls()) {
            connections.useSslProtocol(home.certificates().context());
        }
        var databases = new TreeMap<String, Database>();
        owners.forEach(it -> databases.put(it.label(), parts.database().asOwner(it)::getConnection));
        return new RestoredShop(admin, connections, databases, Optional.of(savedListeners()));
    }
}
