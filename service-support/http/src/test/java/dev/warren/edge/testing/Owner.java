package dev.warren.edge.testing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.warren.messaging.registry.Instance;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/** A small HTTP server that poses as an instance of another service, and keeps what it was asked. */
public final class Owner implements AutoCloseable {

    /** What it was asked. */
    public record Asked(String method, String path, Map<String, List<String>> headers, byte[] body) {

        public String header(String name) {
            List<String> values = headers.get(name.toLowerCase(Locale.ROOT));
            return values == null ? null : String.join(", ", values);
        }
    }

    /** What it does about a request. */
    @FunctionalInterface
    public interface Behaviour {
        void answer(HttpExchange exchange, Asked asked) throws IOException, InterruptedException;
    }

    private final Instance instance;
    private final List<Asked> asked = new CopyOnWriteArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private HttpServer server;
    private volatile Behaviour behaviour = Owner::repeat;

    public Owner(String service, String... routes) {
        server = listenAt(0);
        instance = Announced.instance(service, server.getAddress().getPort(), routes);
    }

    private HttpServer listenAt(int port) {
        try {
            var listening = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            listening.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            listening.createContext("/", this::serve);
            listening.start();
            return listening;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var headers = new ConcurrentHashMap<String, List<String>>();
            exchange.getRequestHeaders().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            var request = new Asked(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    headers,
                    exchange.getRequestBody().readAllBytes());
            asked.add(request);
            behaviour.answer(exchange, request);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted before it answered");
        }
    }

    private static void repeat(HttpExchange exchange, Asked request) throws IOException {
        exchange.getResponseHeaders().add("Content-Type", "application/octet-stream");
        say(exchange, 200, request.method().equals("HEAD") ? new byte[0] : request.body());
    }

    /** For a {@link Behaviour}. */
    public static void say(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    /** From now on, instead of repeating what it was sent. */
    public Owner does(Behaviour does) {
        behaviour = does;
        return this;
    }

    /** Takes requests, and answers none. */
    public Owner saysNothing() {
        return does((exchange, request) -> end.await());
    }

    public List<Asked> asked() {
        return asked;
    }

    public Instance instance() {
        return instance;
    }

    /** Nobody listens on its port any more. */
    @Override
    public void close() {
        end.countDown();
        server.stop(0);
    }

    /** Listens on its port again. */
    public void comeBack() {
        server = listenAt(instance.port());
    }
}
