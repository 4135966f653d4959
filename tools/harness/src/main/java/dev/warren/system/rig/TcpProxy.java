package dev.warren.system.rig;

import dev.warren.fixtures.SocketListener;
import dev.warren.system.rig.Disruption.Direction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ServerSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP proxy on 127.0.0.1 that injects faults on demand. It closes a connection when either end does, and
 * refuses one when the server does. Thread-safe; a virtual thread for each direction of each connection.
 */
public final class TcpProxy implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TcpProxy.class);
    private static final int PIECE = 64 * 1024;

    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final int server;
    private volatile Disruption disruption = Disruption.NONE;
    private final LongAdder roundTrips = new LongAdder();
    private volatile Duration roundTripDelay = Duration.ZERO;
    private volatile boolean cut;
    private final SocketListener door;

    private TcpProxy(int server) {
        this.server = server;
        this.door = new SocketListener(ServerSocketFactory.getDefault(), this::connect);
    }

    /** Listens on a free port for connections to that port. */
    public static TcpProxy to(int serverPort) {
        return new TcpProxy(serverPort);
    }

    public int port() {
        return door.port();
    }

    public int connections() {
        return connections.size();
    }

    /**
     * Returns the round trips on all connections so far. One begins when a client first sends, and each time that it
     * sends after the server has answered. Pipelined requests therefore count once.
     */
    public long roundTrips() {
        return roundTrips.sum();
    }

    /** Adds this delay once to each round trip, by holding back its first bytes. */
    public void delayRoundTrips(Duration delay) {
        roundTripDelay = delay;
    }

    /** From now on, for the connections there are and those to come. */
    public void problem(Disruption next) {
        disruption = next;
    }

    /** Removes the fault. A direction that has dropped data stays silent, because that data is lost. */
    public void heal() {
        cut = false;
        disruption = Disruption.NONE;
    }

    /** Breaks every connection and refuses new ones until healed. */
    public void cut() {
        cut = true;
        reset();
    }

    /** Both ends of every connection see a reset; new connections pass. */
    public void reset() {
        connections.forEach(Connection::reset);
    }

    @Override
    public void close() {
        door.close();
        connections.forEach(Connection::close);
    }

    private void connect(Socket client) {
        var connection = new Connection(client, new Socket());
        // Registered before the server sees it, because a test that sees it there may reset it.
        connections.add(connection);
        try {
            if (cut) {
                connection.reset();
                return;
            }
            connection.server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server));
            // Nagle's algorithm would delay small requests and replies.
            client.setTcpNoDelay(true);
            connection.server.setTcpNoDelay(true);
            Thread.ofVirtual().start(() -> connection.pump(Direction.TO_SERVER));
            Thread.ofVirtual().start(() -> connection.pump(Direction.TO_CLIENT));
            if (cut || door.isClosed()) {
                connection.reset();
            }
        } catch (IOException e) {
            connection.reset();
        }
    }

    /** A client's connection and the one to the server that stands for it. */
    private final class Connection {
        private final Socket client;
        private final Socket server;
        private final AtomicBoolean answered = new AtomicBoolean(true);

        Connection(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void pump(Direction direction) {
            Socket from = direction == Direction.TO_SERVER ? client : server;
            Socket to = direction == Direction.TO_SERVER ? server : client;
            byte[] buffer = new byte[PIECE];
            boolean dark = false;
            try {
                for (int read = from.getInputStream().read(buffer);
                        read >= 0;
                        read = from.getInputStream().read(buffer)) {
                    var fate = dark
                            ? Disruption.Fate.GOES_DARK
                            : disruption.befalls(direction, Arrays.copyOf(buffer, read));
                    switch (fate) {
                        case PASSES -> {
                            trackRoundTrip(direction);
                            to.getOutputStream().write(buffer, 0, read);
                        }
                        case GOES_DARK -> dark = true;
                        case BREAKS -> {
                            reset();
                            return;
                        }
                    }
                }
                if (!dark) {
                    close();
                }
            } catch (IOException e) {
                reset();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                reset();
            }
        }

        /** Must be called before the bytes are forwarded, because the other end may react immediately. */
        private void trackRoundTrip(Direction direction) throws InterruptedException {
            if (direction == Direction.TO_CLIENT) {
                answered.set(true);
            } else if (answered.getAndSet(false)) {
                roundTrips.increment();
                if (roundTripDelay.isPositive()) {
                    Thread.sleep(roundTripDelay);
                }
            }
        }

        /** Closing with unsent data thrown away is what TCP calls a reset. */
        void reset() {
            abandon(client);
            abandon(server);
            connections.remove(this);
        }

        void close() {
            shut(client);
            shut(server);
            connections.remove(this);
        }
    }

    private static void abandon(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            log.debug("A proxied TCP connection was closed before it could be reset: {}", e.getMessage());
        }
        shut(socket);
    }

    private static void shut(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            log.debug("Could not close a proxied TCP connection: {}", e.getMessage());
        }
    }
}
