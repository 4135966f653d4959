package dev.warren.system.shop;

import dev.warren.edge.security.TokenSigner;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Certificates;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.http.Edge;
import dev.warren.system.restore.RestoredShop;
import dev.warren.system.topology.Listeners;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * The shop that {@code ./warren up} has started. The launcher provides the implementation as a service, so a production
 * image has none. A method throws {@code NOT_RUNNING} if a component that it needs does not run.
 */
public interface LocalShop {

    static Optional<LocalShop> find() {
        return ServiceLoader.load(LocalShop.class).findFirst();
    }

    /** @throws LocalException {@code NOT_RUNNING} without the launcher */
    static LocalShop get() {
        return find().orElseThrow(() -> new LocalException(
                "NOT_RUNNING",
                "the command was given no shop to work on. Run it in the tools container of Compose, or in the"
                        + " checkout that runs the shop, or name the servers as its help describes."));
    }

    /** Needs every component. */
    LiveSystem live();

    Edge edge(Service service);

    DeadLetterSource deadLetters();

    /** Returns the services that store their inbox, outbox and dead letters as the library does. */
    List<Participant> participants();

    /** Returns the listeners, with the broker's management API and connections as its administrator. */
    Listeners listeners();

    PaymentSources payments();

    /** @throws LocalException {@code NOT_SECURED} if the services do not require tokens */
    TokenSigner tokens();

    /** Returns the Cookie header for a console, or empty unless the URL is that of one of the shop's added services. */
    Optional<String> consoleCookie(URI url);

    /** Returns the file of live settings. */
    Path settings();

    Path savedListeners();

    Certificates certificates();

    /**
     * Starts the broker and the database unless they are running, and no service.
     *
     * @throws LocalException {@code BUSY}, {@code STILL_RUNNING} or {@code NOT_RESTORED}
     */
    Servers startServers(Consumer<String> progress);

    /** @param stop stops what was started */
    record Servers(RestoredShop shop, Runnable stop) implements AutoCloseable {
        @Override
        public void close() {
            stop.run();
        }
    }
}
