package dev.warren.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Consumer;
import javax.net.ServerSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets clients in on a free port of 127.0.0.1, each on a virtual thread of its own, until it is closed. Thread-safe. */
public final class Door implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Door.class);

    private final ServerSocket socket;

    /** @param host is given every client, and closes it in the end */
    public Door(ServerSocketFactory sockets, Consumer<Socket> host) {
        try {
            socket = sockets.createServerSocket(0, 128, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new LocalException("NO_FREE_PORT", "could not listen on 127.0.0.1: " + e.getMessage(), e);
        }
        Thread.ofVirtual().name("door-" + port()).start(() -> accept(host));
    }

    private void accept(Consumer<Socket> host) {
        while (!isClosed()) {
            try {
                Socket client = socket.accept();
                // A closed socket listens until its virtual thread wakes up, which then accepts one more client.
                if (isClosed()) {
                    client.close();
                    return;
                }
                Thread.ofVirtual().start(() -> host.accept(client));
            } catch (IOException e) {
                log.debug("Could not accept a connection on port {}: {}", port(), e.getMessage());
            }
        }
    }

    public int port() {
        return socket.getLocalPort();
    }

    public boolean isClosed() {
        return socket.isClosed();
    }

    /** Whoever is inside stays. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
