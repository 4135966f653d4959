package dev.warren.tally;

import dev.warren.local.Await;
import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A port in front of a server that a test can shut: connections are cut and new ones refused, as if the server were away. Much
 * quicker than stopping the server, and only for those who come through.
 */
public final class Doorway implements AutoCloseable {

    private final String host;
    private final int serverPort;
    private final int port;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicLong roundTrips = new AtomicLong();
    private ServerSocket entrance;
    private Thread acceptor;

    public Doorway(String host, int serverPort) {
        this.host = host;
        this.serverPort = serverPort;
        this.entrance = listen(Ports.anyFree());
        this.port = entrance.getLocalPort();
        accept(entrance);
    }

    public int port() {
        return port;
    }

    /** How often a client has sent something after the server had answered. */
    long roundTrips() {
        return roundTrips.get();
    }

    public synchronized void open() {
        if (entrance.isClosed()) {
            // The system frees the port only when the thread that waited for a connection has left.
            Await.until(Await.LIMIT, () -> !acceptor.isAlive());
            entrance = listen(port);
            accept(entrance);
        }
    }

    public synchronized void shut() {
        close(entrance);
        cut();
    }

    /** Cuts the connections; new ones are let in. */
    public void cut() {
        sockets.forEach(Doorway::close);
        sockets.clear();
    }

    @Override
    public void close() {
        shut();
    }

    private static ServerSocket listen(int port) {
        try {
            var socket = new ServerSocket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket through) {
        acceptor = Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    Socket client = through.accept();
                    var server = new Socket(host, serverPort);
                    client.setTcpNoDelay(true);
                    server.setTcpNoDelay(true);
                    sockets.add(client);
                    sockets.add(server);
                    if (through.isClosed()) {
                        cut();
                    }
                    var answered = new AtomicBoolean(true);
                    Runnable sent = () -> roundTrips.addAndGet(answered.getAndSet(false) ? 1 : 0);
                    Thread.ofVirtual().start(() -> pump(client, server, sent));
                    Thread.ofVirtual().start(() -> pump(server, client, () -> answered.set(true)));
                }
            } catch (IOException e) {
                close(through);
            }
        });
    }

    private void pump(Socket from, Socket to, Runnable beforeForwarding) {
        try {
            var buffer = new byte[16_384];
            for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
                beforeForwarding.run();
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException e) {
            // Cut: the other side is to notice, too.
        }
        close(from);
        close(to);
        sockets.remove(from);
        sockets.remove(to);
    }

    private static void close(AutoCloseable closeable) {
        try {
            closeable.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
