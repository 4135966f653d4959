package dev.warren.internal.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.CredentialsProvider;
import dev.warren.internal.connections.Failures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** A user name with a password or an OAuth 2 token. */
record Login(String user, String secret) {
    private static final Duration SHORTEST_VALIDITY = Duration.ofSeconds(5);
    private static final Pattern JWT = Pattern.compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+");

    /** What RFC 6750 allows. The error for an illegal header would quote it. */
    private static final Pattern BEARER_TOKEN = Pattern.compile("[\\w.~+/-]+=*");

    /** Returns the current login of the factory's connections. May block to fetch a token. */
    static Login of(ConnectionFactory broker) throws IOException {
        try {
            CredentialsProvider credentials = broker.params(null).getCredentialsProvider();
            Duration validity = credentials.getTimeBeforeExpiration();
            // The client's refresh service renews credentials only while a connection is open.
            if (validity != null && validity.compareTo(SHORTEST_VALIDITY) < 0) {
                credentials.refresh();
            }
            return new Login(
                    Objects.requireNonNullElse(credentials.getUsername(), ""),
                    Objects.requireNonNullElse(credentials.getPassword(), ""));
        } catch (RuntimeException e) {
            // Without the cause, whose message may quote a token or a client secret.
            throw new IOException(
                    "the connection factory's CredentialsProvider failed (%s). Check the identity provider"
                            .formatted(Failures.kind(e)));
        }
    }

    /** RabbitMQ ignores the user name that comes with a token, and the client's OAuth 2 provider has none. */
    boolean isToken() {
        return (user.isEmpty() ? BEARER_TOKEN : JWT).matcher(secret).matches();
    }

    /** Returns the values of the Authorization header to try, in order; none if HTTP cannot carry this login. */
    List<String> authorizations() {
        var values = new ArrayList<String>();
        if (isToken()) {
            // The only scheme that management.disable_basic_auth allows.
            values.add("Bearer " + secret);
        }
        // Also for a token, because other authentication backends need the user name with it.
        if (!user.isEmpty() && !user.contains(":") && !secret.isEmpty()) {
            values.add("Basic " + Base64.getEncoder().encodeToString((user + ":" + secret).getBytes(UTF_8)));
        }
        return values;
    }

    @Override
    public String toString() {
        return isToken() ? "the token" : "user " + user;
    }
}
