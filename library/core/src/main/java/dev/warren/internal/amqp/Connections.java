package dev.warren.internal.amqp;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DnsRecordIpAddressResolver;
import com.rabbitmq.client.NoOpMetricsCollector;
import com.rabbitmq.client.impl.AMQConnection;
import com.rabbitmq.client.impl.ClientVersion;
import com.rabbitmq.client.impl.FrameHandler;
import com.rabbitmq.client.impl.SocketFrameHandlerFactory;
import com.rabbitmq.client.observation.ObservationCollector;
import dev.warren.internal.support.ProcessPause;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Connections whose memory is bounded whatever waits in the queues that they consume: bodies above {@link MessageSize#LARGEST_BODY} come as their
 * first part, and large ones together take no more than {@link MessageSize#room()}. Every wait on them has a deadline, whatever
 * the factory's settings are.
 */
public final class Connections {

    /** The client gives up after 2.25 intervals, and the broker releases the deliveries after at most three. */
    private static final int LONGEST_HEARTBEAT_SECONDS = 15;

    private static final int LONGEST_CONNECT_MILLIS = 10_000;
    private static final int LONGEST_REPLY_MILLIS = 30_000;

    private Connections() {}

    /**
     * To be called before the first connection: with an older client none would open, and nothing would say why.
     *
     * @throws IllegalStateException if the build of the application, or a platform that it is based on, names an older client
     */
    public static void requireClient() {
        requireClient(ClientVersion.VERSION);
    }

    static void requireClient(String version) {
        // A repackaged client may not know its version, and then reports 0.0.0.
        if (version.matches("([1-4]|5\\.(1?[0-9]|2[01]))\\..*")) {
            throw new IllegalStateException(("com.rabbitmq:amqp-client must be 5.22.0 or newer but was %s."
                            + " Set the version in the application's dependencies or dependency management")
                    .formatted(version));
        }
    }

    /** As the other, to the factory's own address, on threads of the connection's own. */
    public static Connection open(ConnectionFactory factory, String name) throws IOException, TimeoutException {
        return open(factory, null, List.of(new Address(factory.getHost(), factory.getPort())), name);
    }

    /**
     * Opens a connection as the factory does that does not recover connections by itself, with its settings but for NIO and Netty.
     * Blocks until it is open.
     *
     * @param threads that call consumers; null for some of the connection's own
     * @param addresses tried in their order; one alone may be the name of several
     * @throws IOException what the last of them answered
     */
    public static Connection open(
            ConnectionFactory factory, @Nullable ExecutorService threads, List<Address> addresses, String name)
            throws IOException, TimeoutException {
        Tls.requireVerification(factory);
        var limited = withDeadlines(factory);
        if (factory.isSSL() && factory.getSocketFactory() == null) {
            return openByClient(limited, threads, addresses, name);
        }
        var candidates = addresses.size() == 1
                ? new DnsRecordIpAddressResolver(addresses.getFirst(), factory.isSSL()).getAddresses()
                : addresses;
        for (var address = candidates.iterator(); ; ) {
            try {
                return open(limited, threads, address.next(), name, MessageSize.room());
            } catch (IOException | TimeoutException e) {
                if (!address.hasNext()) {
                    throw e;
                }
            }
        }
    }

    private static ConnectionFactory withDeadlines(ConnectionFactory factory) {
        var copy = factory.clone();
        Duration pause = ProcessPause.longest();
        copy.setRequestedHeartbeat(
                atMost(LONGEST_HEARTBEAT_SECONDS, factory.getRequestedHeartbeat()) + (int) pause.toSeconds());
        copy.setConnectionTimeout(atMost(LONGEST_CONNECT_MILLIS, factory.getConnectionTimeout()));
        copy.setHandshakeTimeout(atMost(LONGEST_REPLY_MILLIS, factory.getHandshakeTimeout()));
        copy.setChannelRpcTimeout(
                atMost(LONGEST_REPLY_MILLIS, factory.getChannelRpcTimeout()) + (int) pause.toMillis());
        // Without the capabilities, the broker reports no alarm, and a blocked connection looks like a dead one.
        var properties = new HashMap<>(factory.getClientProperties());
        properties.put("capabilities", AMQConnection.defaultClientProperties().get("capabilities"));
        copy.setClientProperties(properties);
        return copy;
    }

    /** For the client, zero means no limit. */
    private static int atMost(int limit, int configured) {
        return configured <= 0 ? limit : Math.min(limit, configured);
    }

    /** A factory does not reveal its {@code SslContextFactory}, so only the client can create these sockets. */
    private static Connection openByClient(
            ConnectionFactory factory, @Nullable ExecutorService threads, List<Address> addresses, String name)
            throws IOException, TimeoutException {
        var sockets = new ArrayList<Socket>();
        factory.setSocketConfigurator(factory.getSocketConfigurator().andThen(sockets::add));
        Connection connection = factory.newConnection(threads, addresses, name);
        // NIO and Netty have no such socket, and their writes have a timeout.
        if (!sockets.isEmpty()) {
            new SocketWatchdog(sockets.getLast()).watch(connection);
        }
        return connection;
    }

    /**
     * Begins or ends that what this thread writes stays here, until there is enough of it, somebody else writes, or {@link #flush} is called.
     * Messages that leave together cost both sides far less. To be ended before this thread waits for an answer.
     */
    public static void gather(Connection connection, boolean gathers) {
        if (connection instanceof AMQConnection it && it.getFrameHandler() instanceof BoundedFrames frames) {
            frames.gather(gathers);
        }
    }

    /** Sends what was gathered. */
    public static void flush(Connection connection) throws IOException {
        if (connection instanceof AMQConnection it) {
            it.flush();
        }
    }

    static Connection open(
            ConnectionFactory factory, @Nullable ExecutorService threads, Address address, String name, long room)
            throws IOException, TimeoutException {
        var parameters = factory.params(threads);
        var properties = new HashMap<>(parameters.getClientProperties());
        properties.put("connection_name", name);
        parameters.setClientProperties(properties);
        var metrics =
                factory.getMetricsCollector() == null ? new NoOpMetricsCollector() : factory.getMetricsCollector();
        // The client refuses a body of its limit, too.
        int largest = Math.min(MessageSize.LARGEST_BODY, parameters.getMaxInboundMessageBodySize() - 1);
        var sockets =
                new SocketFrameHandlerFactory(
                        factory.getConnectionTimeout(),
                        factory.getSocketFactory(),
                        factory.getSocketConfigurator(),
                        factory.isSSL()) {
                    @Override
                    public FrameHandler create(Socket socket) throws IOException {
                        return new BoundedFrames(
                                socket,
                                parameters.getShutdownExecutor(),
                                largest,
                                new Unacknowledged(room, System::nanoTime));
                    }
                };
        var frames = (BoundedFrames) sockets.create(address, name);
        var connection = new AMQConnection(parameters, frames, metrics, ObservationCollector.NO_OP);
        connection.start();
        frames.watchdog().watch(connection);
        metrics.newConnection(connection);
        return connection;
    }
}
