package dev.warren.simulation.generated;

import dev.warren.fixtures.SocketListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ServerSocketFactory;

/** A TCP connection to a server that a test can cut. */
final class Cable implements AutoCloseable {

    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final URI server;
    private final SocketListener door;
    private volatile boolean isCut;

    Cable(URI server) {
        this.server = server;
        door = new SocketListener(ServerSocketFactory.getDefault(), this::connect);
    }

    /** Returns the server's address with this cable in its place. */
    String address() {
        return server.toString().replace(server.getHost() + ":" + server.getPort(), "127.0.0.1:" + door.port());
    }

    private void connect(Socket client) {
        try (client;
                var target = new Socket(server.getHost(), server.getPort())) {
            client.setTcpNoDelay(true);
            target.setTcpNoDelay(true);
            sockets.add(client);
            if (!isCut) {
                Thread.startVirtualThread(() -> copy(target, client));
                copy(client, target);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            sockets.remove(client);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException cut) {
            // Both sides see that their connection has ended.
        }
    }

    void cut() throws IOException {
        isCut = true;
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    void restore() {
        isCut = false;
    }

    @Override
    public void close() throws IOException {
        door.close();
        cut();
    }
}
