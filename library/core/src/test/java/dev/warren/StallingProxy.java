package dev.warren;

import dev.warren.fixtures.SocketListener;
import dev.warren.local.TestVhost;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;

/** A proxy in front of a server. A stalled connection is neither read nor closed; new connections work. */
final class StallingProxy implements AutoCloseable {
    private static final byte[] HEARTBEAT = {8, 0, 0, 0, 0, 0, 0, (byte) 0xCE};

    private final String host;
    private final int target;
    private final SocketListener door;
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private final AtomicInteger stalledBelow = new AtomicInteger();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    StallingProxy(TestVhost broker, ServerSocketFactory sockets) {
        this(broker.host(), broker.port(), sockets);
    }

    StallingProxy(String host, int target, ServerSocketFactory sockets) {
        this.host = host;
        this.target = target;
        this.door = new SocketListener(sockets, this::forward);
    }

    int port() {
        return door.port();
    }

    int connections() {
        return clients.size();
    }

    void stall() {
        stalledBelow.set(clients.size());
    }

    /** Makes the stalled connections look alive, like those of a broker whose flow control never ends. */
    void sendHeartbeats() {
        for (Socket client : clients.subList(0, stalledBelow.get()).toArray(Socket[]::new)) {
            try {
                client.getOutputStream().write(HEARTBEAT);
            } catch (IOException closedByClient) {
                // That is what the test waits for.
            }
        }
    }

    private void forward(Socket client) {
        clients.add(client);
        int number = clients.indexOf(client);
        try (client;
                var server = new Socket(host, target)) {
            client.setReceiveBufferSize(64 * 1024);
            Thread.ofVirtual().start(() -> copy(server, client, number));
            copy(client, server, number);
        } catch (IOException e) {
            throw new IllegalStateException("The proxy cannot reach the server", e);
        }
    }

    private void copy(Socket from, Socket to, int number) {
        var buffer = new byte[16_384];
        try {
            for (int length; (length = from.getInputStream().read(buffer)) >= 0 && number >= stalledBelow.get(); ) {
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException closedByPeer) {
            // Ends the connection, like the end of the stream.
        }
        if (number < stalledBelow.get()) {
            closed.join();
        }
    }

    @Override
    public void close() {
        door.close();
        closed.complete(null);
    }
}
