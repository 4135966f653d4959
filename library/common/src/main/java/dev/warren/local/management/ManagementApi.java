package dev.warren.local.management;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.HttpClients;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The administrator's view of one broker, through its management API. Every method blocks for one round trip, at most ten
 * seconds to read and two minutes to change, and throws {@link ManagementException} when the broker refuses or is not
 * reached. Thread-safe.
 */
public class ManagementApi {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration USUAL = Duration.ofSeconds(10);
    /** A vhost is made and deleted queue by queue, each flushed to disk, and behind the changes of others. */
    private static final Duration LONG = Duration.ofMinutes(2);

    private final ManagementUri address;
    private final String user;
    private final String password;
    private final Duration readTimeout;

    /**
     * @param uri the management API with its path prefix, if any, such as http://127.0.0.1:15672; a login in it is ignored
     * @param user empty if the password is an OAuth 2 token
     * @throws LocalException {@code BROKER_ADMIN_URI} if the URI has another form
     */
    public ManagementApi(URI uri, String user, String password) {
        this(ManagementUri.of(uri), user, password, USUAL);
    }

    private ManagementApi(ManagementUri address, String user, String password, Duration readTimeout) {
        this.address = address;
        this.user = user;
        this.password = password;
        this.readTimeout = readTimeout;
    }

    /** Returns a copy that allows a read as much time as a change, for a broker that competes with starting services. */
    public ManagementApi duringStartup() {
        return new ManagementApi(address, user, password, LONG);
    }

    /**
     * @param uri the management API with its credentials: http://user:password@host:15672
     * @throws LocalException {@code BROKER_ADMIN_URI} when it names no user and password
     */
    public static ManagementApi of(URI uri) {
        var parts = ManagementUri.of(uri);
        String[] credentials = parts.login().split(":", 2);
        if (credentials.length != 2) {
            throw new LocalException(
                    "BROKER_ADMIN_URI",
                    "the management URI must have the form http://user:password@host:15672"
                            + " but lacks the user or password; its host is " + parts.host());
        }
        return new ManagementApi(parts.base(":15672"), decoded(credentials[0]), decoded(credentials[1]));
    }

    /** The management API without credentials. */
    public URI uri() {
        return address.base("");
    }

    public String user() {
        return user;
    }

    public String password() {
        return password;
    }

    /** Connections of this user to a vhost of the broker, which listens there. */
    public ConnectionFactory connections(String host, int port, String vhost) {
        var factory = new ConnectionFactory();
        factory.setHost(host);
        factory.setPort(port);
        factory.setVirtualHost(vhost);
        factory.setUsername(user);
        factory.setPassword(password);
        return factory;
    }

    /** Whether the management API answers and admits this user; never throws. */
    public boolean admitsUs() {
        try {
            get("overview");
            return true;
        } catch (ManagementException e) {
            return false;
        }
    }

    /** The broker's version, such as 3.10.8. */
    public String version() {
        return get("overview").path("rabbitmq_version").asText();
    }

    /** Makes the vhost unless it is there, and gives this user all rights on it. */
    public void createVhost(String vhost) {
        put("vhosts/" + encoded(vhost), Map.of());
        // The permissions of a token are in its scopes.
        if (!user.isEmpty()) {
            grant(user, vhost, ".*", ".*", ".*");
        }
    }

    /** Deletes the vhost with everything in it; that it is not there is fine. */
    public void deleteVhost(String vhost) {
        deleteIfThere("vhosts/" + encoded(vhost));
    }

    /** Makes the user or replaces its password and tags (comma-separated, may be empty). */
    public void putUser(String name, String newPassword, String tags) {
        put("users/" + encoded(name), Map.of("password", newPassword, "tags", tags));
    }

    /** Deletes the user; that it is not there is fine. */
    public void deleteUser(String name) {
        deleteIfThere("users/" + encoded(name));
    }

    /** Sets the three rights of a user on a vhost, each a regular expression over names. */
    public void grant(String name, String vhost, String configure, String write, String read) {
        put(
                "permissions/" + encoded(vhost) + "/" + encoded(name),
                Map.of("configure", configure, "write", write, "read", read));
    }

    /** Imports JSON definitions for the whole broker. Equal objects that already exist are unchanged. */
    public void importDefinitions(String definitions) {
        while (true) {
            try {
                send("POST", "definitions", BodyPublishers.ofString(definitions));
                return;
            } catch (ManagementException e) {
                // Another client created the same user during the import.
                if (!e.body().contains("user_already_exists")) {
                    throw e;
                }
            }
        }
    }

    /** One queue as the management API shows it; its counters lag behind by up to five seconds. */
    public record QueueView(String name, String type, long messages, int consumers) {}

    public List<QueueView> queues(String vhost) {
        return stream(get("queues/" + encoded(vhost)))
                .map(queue -> new QueueView(
                        queue.path("name").asText(),
                        queue.path("type").asText(),
                        queue.path("messages").asLong(),
                        queue.path("consumers").asInt()))
                .toList();
    }

    /** One binding; the source of a queue's implicit binding is the empty text. */
    public record BindingView(String source, String destination, String destinationType, String routingKey) {}

    public List<BindingView> bindings(String vhost) {
        return stream(get("bindings/" + encoded(vhost)))
                .map(binding -> new BindingView(
                        binding.path("source").asText(),
                        binding.path("destination").asText(),
                        binding.path("destination_type").asText(),
                        binding.path("routing_key").asText()))
                .toList();
    }

    /**
     * Closes the connections to a vhost that the management API knows of; one that opened in the last five seconds may not
     * be known yet.
     *
     * @return how many were closed
     */
    public int closeConnections(String vhost) {
        List<String> names = stream(get("vhosts/" + encoded(vhost) + "/connections"))
                .map(connection -> connection.path("name").asText())
                .toList();
        names.forEach(name -> deleteIfThere("connections/" + encoded(name)));
        return names.size();
    }

    /** Any read: the path is what follows {@code /api/}, its parts already {@link #encoded}. */
    public JsonNode get(String path) {
        return send("GET", path, BodyPublishers.noBody());
    }

    /** Any write of a named thing; the body is turned into JSON. */
    public JsonNode put(String path, Object body) {
        return send("PUT", path, json(body));
    }

    /** Any request that makes or does something; the body is turned into JSON. */
    public JsonNode post(String path, Object body) {
        return send("POST", path, json(body));
    }

    /** Any deletion. */
    public void delete(String path) {
        send("DELETE", path, BodyPublishers.noBody());
    }

    /** A name as one part of a path. */
    public static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Any deletion; that it is not there is fine. */
    public void deleteIfThere(String path) {
        try {
            delete(path);
        } catch (ManagementException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
    }

    private JsonNode send(String method, String path, HttpRequest.BodyPublisher body) {
        URI target = address.resource(path);
        try {
            var response = exchange(HttpRequest.newBuilder(address.reachable(path))
                    .timeout(method.equals("GET") ? readTimeout : LONG)
                    .header("Authorization", authorization())
                    .header("Content-Type", "application/json")
                    .method(method, body)
                    .build());
            if (response.statusCode() >= 300) {
                throw refused(method + " " + target, response.statusCode(), response.body());
            }
            return response.body().isBlank() ? MissingNode.getInstance() : JSON.readTree(response.body());
        } catch (IOException e) {
            throw unreachable(method + " " + target, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unreachable(method + " " + target, e);
        }
    }

    protected ManagementException refused(String request, int status, String body) {
        return new ManagementException(request, status, body);
    }

    protected ManagementException unreachable(String request, Throwable cause) {
        return new ManagementException(request, cause);
    }

    private String authorization() {
        // Only a well-formed token, because the error for an illegal header would quote it.
        return user.isEmpty() && password.matches("[\\w.~+/-]+=*")
                ? "Bearer " + password
                : "Basic "
                        + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** The broker closes a connection whose request it has refused without reading; whoever comes next finds out, and comes again. */
    private static HttpResponse<String> exchange(HttpRequest request) throws IOException, InterruptedException {
        var http = HttpClients.of(request.uri(), CONNECT_TIMEOUT);
        try {
            return http.send(request, BodyHandlers.ofString());
        } catch (HttpTimeoutException | ConnectException e) {
            throw e;
        } catch (IOException e) {
            // Importing the same definitions twice changes nothing.
            if (request.method().equals("POST") && !request.uri().getPath().endsWith("/api/definitions")) {
                throw e;
            }
            return http.send(request, BodyHandlers.ofString());
        }
    }

    private static HttpRequest.BodyPublisher json(Object body) {
        try {
            return BodyPublishers.ofString(JSON.writeValueAsString(body));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "The body of a RabbitMQ management API request cannot be serialized as JSON: " + body.getClass(),
                    e);
        }
    }

    private static Stream<JsonNode> stream(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
