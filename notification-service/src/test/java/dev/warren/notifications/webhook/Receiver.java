package dev.warren.notifications.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server that verifies webhooks with the specification's library, and answers as a test tells it to. */
final class Receiver implements AutoCloseable {

    static final String SECRET = "whsec_" + "test".repeat(8);
    static final int HANGS_UP = -1;
    static final int IS_SILENT = -2;
    static final int NEVER_ENDS = -3;

    record Call(String id, JsonNode body, int answer) {}

    final List<Call> calls = new CopyOnWriteArrayList<>();
    final Map<String, String> headers = new ConcurrentHashMap<>();
    volatile int status = 204;

    private final HttpServer server;

    Receiver() {
        try {
            server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/hidden";
    }

    private void answer(HttpExchange call) throws IOException {
        String body = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        int answer = status;
        try {
            new Webhook(SECRET).verify(body, call.getRequestHeaders());
        } catch (Exception e) {
            answer = 401;
        }
        calls.add(new Call(call.getRequestHeaders().getFirst("webhook-id"), new ObjectMapper().readTree(body), answer));
        headers.forEach(call.getResponseHeaders()::set);
        switch (answer) {
            case IS_SILENT -> {}
            case HANGS_UP -> throw new IOException("hangs up");
            case NEVER_ENDS -> {
                call.sendResponseHeaders(200, 0);
                call.getResponseBody().flush();
            }
            default -> {
                call.sendResponseHeaders(answer, -1);
                call.close();
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
