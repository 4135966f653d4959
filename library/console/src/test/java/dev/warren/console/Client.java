package dev.warren.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.Await;
import java.io.IOException;
import java.net.Socket;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Calls a test's own server. It writes HTTP itself, because the JDK's client does not allow a Host header. */
public record Client(int port, Map<String, String> headers) {

    public record Response(int status, String head, String body) {

        public JsonNode json() throws IOException {
            return new ObjectMapper().readTree(body.substring(body.indexOf('{'), body.lastIndexOf('}') + 1));
        }
    }

    public static Client of(int port) {
        return new Client(port, Map.of("Host", "localhost:" + port, "Connection", "close"));
    }

    public Client with(String name, String value) {
        var more = new HashMap<>(headers);
        more.put(name, value);
        return new Client(port, more);
    }

    /** The password of each user in the tests is "secret". */
    public Client as(String user) {
        return with("Authorization", "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)));
    }

    public Client changing() {
        return with("X-Warren-Console", "1");
    }

    public Response get(String path) throws IOException {
        return send("GET " + path + " HTTP/1.1", "");
    }

    public Response post(String path, String json) throws IOException {
        return with("Content-Type", "application/json")
                .with("Content-Length", Integer.toString(json.getBytes(UTF_8).length))
                .send("POST " + path + " HTTP/1.1", json);
    }

    public Response send(String requestLine, String body) throws IOException {
        var request = new StringBuilder(requestLine + "\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout((int) Await.LIMIT.toMillis());
            socket.getOutputStream().write((request + "\r\n" + body).getBytes(UTF_8));
            String[] parts = new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            return new Response(Integer.parseInt(parts[0].substring(9, 12)), parts[0], parts[1]);
        }
    }
}
