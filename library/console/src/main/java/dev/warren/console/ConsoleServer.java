package dev.warren.console;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The console's own HTTP server on the loopback interface; see {@link WarrenConsole#listen}. Thread-safe.
 *
 * @since 0.1.0
 */
public final class ConsoleServer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ConsoleServer.class);

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /**
     * Serves a console's handler. {@link WarrenConsole#listen} and the starters call this.
     *
     * @throws IOException if the port is in use
     */
    public ConsoleServer(HttpHandler handler, int port) throws IOException {
        try {
            server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0, "/", handler);
        } catch (BindException e) {
            throw new IOException(
                    "The console cannot listen on port %s: %s. Choose another port".formatted(port, e.getMessage()), e);
        }
        server.setExecutor(threads);
        server.start();
        log.info("The console is at {}", uri());
    }

    /** Returns the address of the page. */
    public URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    /** Stops the server without waiting for running requests. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
