package dev.warren.edge.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Wire;
import dev.warren.fixtures.SocketListener;
import dev.warren.messaging.registry.Instance;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;

/** Poses as an instance of a service as far as taking connections, and keeps the head of every request as it came, in lower case. */
final class Posed implements AutoCloseable {

    /** What it does with a connection when the head of a request has come; afterwards it hangs up. */
    @FunctionalInterface
    interface Manners {
        void meet(Socket connection) throws IOException;
    }

    private final Instance instance;
    private final Manners manners;
    private final List<String> heads = new CopyOnWriteArrayList<>();
    private final SocketListener door;

    Posed(String service, String route, Manners manners) {
        this.manners = manners;
        door = new SocketListener(ServerSocketFactory.getDefault(), this::meet);
        instance = Announced.instance(service, door.port(), route);
    }

    static Manners says(String bytes) {
        return connection -> connection.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    }

    private void meet(Socket taken) {
        try (Socket connection = taken) {
            heads.add(Wire.head(connection.getInputStream()).toLowerCase(Locale.ROOT));
            manners.meet(connection);
        } catch (IOException e) {
            // The gateway has hung up, as it may.
            heads.add("hung up: " + e.getMessage());
        }
    }

    /** Start lines and headers, and where the gateway broke off. */
    List<String> heads() {
        return heads;
    }

    Instance instance() {
        return instance;
    }

    @Override
    public void close() {
        door.close();
    }
}
