package dev.warren.internal.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultSaslConfig;
import dev.warren.internal.amqp.Http.Response;
import dev.warren.internal.connections.Failures;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads from RabbitMQ's management API, with the login in its URI or else the current login of the broker's
 * connections. It asks the nodes in turn until one answers. No exception contains a secret. Thread-safe.
 */
public final class ManagementApi {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String OWN_LOGIN =
            "Put the name and password of a user with the tag monitoring into " + ManagementAddress.SETTING;

    private final List<ManagementAddress> nodes;
    private final ConnectionFactory broker;
    private final Duration timeout;
    private final Http http;
    private volatile int lastAnswered;

    /**
     * @param timeout for each node, including the time to fetch a token
     * @throws IllegalArgumentException if a URI cannot work
     */
    public ManagementApi(List<URI> nodes, ConnectionFactory broker, Duration timeout) {
        this.nodes = ManagementAddress.all(nodes);
        this.broker = broker;
        this.timeout = timeout;
        http = new Http(broker);
    }

    public boolean isConfigured() {
        return !nodes.isEmpty();
    }

    /** Returns the path of a resource of the service's virtual host, such as {@code policies}. */
    public String inVhost(String resource) {
        return resource + "/" + encoded(broker.getVirtualHost());
    }

    public static String encoded(String segment) {
        return URLEncoder.encode(segment, UTF_8).replace("+", "%20");
    }

    /**
     * Returns the name of the connections' user, or empty if they use a token. May block to fetch one.
     *
     * @throws IOException if only the broker knows the name
     */
    public Optional<String> brokerUser() throws IOException {
        Login login = Login.of(broker);
        if (usesCertificate() && (login.user().isEmpty() || login.user().equals(ConnectionFactory.DEFAULT_USER))) {
            throw new IOException("the broker takes the user's name from the client certificate."
                    + " Set that name in the connection factory too");
        }
        return login.isToken() ? Optional.empty() : Optional.of(login.user());
    }

    /** @param path what follows {@code /api/} */
    public JsonNode get(String path) throws IOException, InterruptedException {
        return read(path, /* mayBeMissing= */ false);
    }

    /** Returns a missing node if there is no such resource. */
    public JsonNode find(String path) throws IOException, InterruptedException {
        return read(path, /* mayBeMissing= */ true);
    }

    private JsonNode read(String path, boolean mayBeMissing) throws IOException, InterruptedException {
        var reasons = new TreeSet<String>();
        int first = lastAnswered;
        for (int tried = 0; tried < nodes.size(); tried++) {
            int index = (first + tried) % nodes.size();
            ManagementAddress node = nodes.get(index);
            var request = new FutureTask<>(() -> read(node, path, mayBeMissing));
            Thread.ofVirtual().name("management API").start(request);
            try {
                JsonNode body = request.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
                lastAnswered = index;
                return body;
            } catch (ExecutionException e) {
                reasons.add(Failures.describe(e));
            } catch (TimeoutException e) {
                reasons.add("the request to the management API at %s did not end within %s ms. Check %s"
                        .formatted(node.base(), timeout.toMillis(), ManagementAddress.SETTING));
            } finally {
                request.cancel(true);
            }
        }
        throw new IOException(String.join("; ", reasons));
    }

    private JsonNode read(ManagementAddress node, String path, boolean mayBeMissing) throws IOException {
        URI uri = URI.create(node.base() + "/api/" + path);
        Login login = node.login().isPresent() ? node.login().get() : Login.of(broker);
        var authorizations = login.authorizations().iterator();
        if (!authorizations.hasNext()) {
            throw new IOException(
                    "the management API needs a token, or a password and a user name without a colon. " + OWN_LOGIN);
        }
        Response response;
        do {
            response = http.get(uri, authorizations.next());
        } while (response.status() == 401 && authorizations.hasNext());

        if (response.status() == 404 && mayBeMissing) {
            return MissingNode.getInstance();
        }
        if (response.status() != 200) {
            throw new IOException("%s returned HTTP status %s. %s"
                    .formatted(uri, response.status(), remedy(path, response, node, login)));
        }
        return json(response.body())
                .orElseThrow(() ->
                        new IOException("%s returned no JSON. Check %s".formatted(uri, ManagementAddress.SETTING)));
    }

    private static Optional<JsonNode> json(byte[] body) {
        try {
            return Optional.of(JSON.readTree(body)).filter(JsonNode::isContainerNode);
        } catch (IOException notJson) {
            // The parser would quote the body, which may be a proxy's login page.
            return Optional.empty();
        }
    }

    private String remedy(String path, Response response, ManagementAddress node, Login login) {
        if (response.status() != 401 && response.status() != 403) {
            return "Check %s, its path prefix and the virtual host".formatted(ManagementAddress.SETTING);
        }
        if (!login.isToken() && new String(response.body(), UTF_8).contains("basic auth disabled")) {
            return "The broker has management.disable_basic_auth, so log in with an OAuth 2 token";
        }
        if (node.login().isEmpty() && usesCertificate()) {
            return "The management API accepts no certificate as a login. " + OWN_LOGIN;
        }
        if (node.login().isPresent() && path.startsWith("user-limits/")) {
            return "Check the login, and give %s the tag monitoring, which it needs to read another user's limits"
                    .formatted(login);
        }
        return "Check the login, and give %s access to the virtual host and the tag management, or policymaker if it has that"
                .formatted(login);
    }

    private boolean usesCertificate() {
        return DefaultSaslConfig.EXTERNAL.equals(broker.getSaslConfig());
    }
}
