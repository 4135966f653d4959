package dev.warren.conformance;

import dev.warren.fixtures.SocketListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ServerSocketFactory;

/** A TCP proxy between the service and one server. Thread-safe. */
final class Network implements AutoCloseable {

    /** Small, so that a write to a silent connection blocks soon. */
    static final int BUFFER = 32 * 1024;

    private record Route(Socket client, Socket server) {}

    private final Set<Route> open = ConcurrentHashMap.newKeySet();
    private final Set<Route> silent = ConcurrentHashMap.newKeySet();
    private final SocketListener door;
    private volatile boolean reachable = true;

    Network(String host, int port) {
        door = new SocketListener(ServerSocketFactory.getDefault(), client -> connect(client, host, port));
    }

    int port() {
        return door.port();
    }

    int connections() {
        return open.size();
    }

    /** The open connections stop passing bytes, and neither side is notified. */
    void silence() {
        silent.addAll(open);
    }

    /** Like {@link #silence}, but the server forgets the connections, as after a failover. */
    void silenceAndFailOver() {
        silence();
        silent.forEach(route -> close(route.server()));
    }

    /** Closes the silent connections, as TCP does after some minutes or hours. */
    void endSilence() {
        silent.forEach(this::close);
    }

    void disconnect() {
        open.forEach(this::close);
    }

    void setReachable(boolean reachable) {
        this.reachable = reachable;
        if (!reachable) {
            disconnect();
        }
    }

    private void connect(Socket client, String host, int port) {
        var route = new Route(client, new Socket());
        try {
            client.setReceiveBufferSize(BUFFER);
            client.setTcpNoDelay(true);
            route.server().setTcpNoDelay(true);
            open.add(route);
            if (reachable) {
                route.server().connect(new InetSocketAddress(host, port));
                Thread.ofVirtual().start(() -> copy(route, route.server(), client));
                copy(route, client, route.server());
                return;
            }
        } catch (IOException e) {
            // The client sees a closed connection, as it would without the proxy.
        }
        close(route);
    }

    private void copy(Route route, Socket from, Socket to) {
        byte[] bytes = new byte[8192];
        try {
            for (int count; (count = from.getInputStream().read(bytes)) > 0 && !silent.contains(route); ) {
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException e) {
            // One side has closed the connection, which is passed on below.
        }
        if (!silent.contains(route)) {
            close(route);
        }
    }

    private void close(Route route) {
        open.remove(route);
        close(route.client());
        close(route.server());
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        door.close();
        setReachable(false);
    }
}
