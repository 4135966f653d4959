package dev.warren.local;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import javax.net.ssl.SSLSocket;

/** Shows whoever connects a certificate, and says nothing else: as good as a broker, a database or a mail server to those who refuse it. For tests. */
public final class SilentPeer implements AutoCloseable {

    private final Door door;

    /** Listens on a free port of 127.0.0.1. */
    public SilentPeer(Certificates certificates) {
        door = new Door(certificates.context().getServerSocketFactory(), SilentPeer::show);
    }

    public int port() {
        return door.port();
    }

    private static void show(Socket client) {
        try (client) {
            ((SSLSocket) client).startHandshake();
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // It did not believe the certificate.
        }
    }

    @Override
    public void close() {
        door.close();
    }
}
