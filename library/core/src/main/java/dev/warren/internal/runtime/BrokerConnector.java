package dev.warren.internal.runtime;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.Bindings;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.Declaration;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.OpenDeliveries;
import dev.warren.internal.support.Supervisor;
import dev.warren.internal.support.UntrustedPeerException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Opens a service's connections to the broker, and declares its topology on each if the service does that. */
final class BrokerConnector {
    private final ConnectionFactory broker;
    private final List<Address> addresses;
    private final @Nullable Declaration declaration;
    private final Bindings bindings;
    private final OpenDeliveries deliveries;

    /** @param declaration null if an administrator creates the exchanges and queues */
    public BrokerConnector(
            ConnectionFactory broker, List<Address> addresses, @Nullable Declaration declaration, Bindings bindings) {
        this.broker = broker;
        this.addresses = addresses;
        this.declaration = declaration;
        this.bindings = bindings;
        deliveries = new OpenDeliveries(broker);
    }

    public OpenDeliveries deliveries() {
        return deliveries;
    }

    public ReconnectingConnection link(String name) {
        return link(name, false);
    }

    /** @param needsJournal whether each connection waits briefly for the journal before it is used */
    public ReconnectingConnection link(String name, boolean needsJournal) {
        String prefix = name.replace(' ', '-') + "-";
        var factory = Thread.ofPlatform().name(prefix, 0).daemon().factory();
        var threads = new ThreadPoolExecutor(2, 2, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory) {
            @Override
            public void execute(Runnable task) {
                super.execute(Supervisor.PROCESS.once(prefix, task));
            }
        };
        return new ReconnectingConnection(name, new ReconnectingConnection.Opener() {
            @Override
            public Connection open(String connection) throws IOException, TimeoutException {
                return connect(threads, connection, needsJournal);
            }

            @Override
            public Connection openTemporary(String connection) throws IOException, TimeoutException {
                return Connections.open(broker, threads, nodes(), connection);
            }

            /** Not a shutdown, which would reject the client's last notifications to its consumers. */
            @Override
            public void release() {
                threads.allowCoreThreadTimeOut(true);
            }
        });
    }

    /** Shuffled, so that the nodes of a cluster share the work, and a frozen one does not come first each time. */
    private List<Address> nodes() {
        var nodes = new ArrayList<>(addresses);
        Collections.shuffle(nodes);
        return nodes;
    }

    private Connection connect(ExecutorService threads, String name, boolean needsJournal)
            throws IOException, TimeoutException {
        try {
            Connection connection = Connections.open(deliveries.observe(broker), threads, nodes(), name);
            prepare(connection, needsJournal);
            return connection;
        } catch (IOException e) {
            String peer =
                    addresses.stream().map(Address::toString).collect(Collectors.joining(" or ", "the broker at ", ""));
            throw UntrustedPeerException.of(peer, e)
                    .map(IOException.class::cast)
                    .orElse(e);
        }
    }

    private void prepare(Connection connection, boolean needsJournal) throws IOException {
        try {
            if (declaration != null) {
                bindings.declare(connection);
                declaration.on(connection);
            }
            if (needsJournal && (declaration == null || !declaration.lacksJournal())) {
                JournalGate.await(connection);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            connection.abort();
            throw e;
        }
    }
}
