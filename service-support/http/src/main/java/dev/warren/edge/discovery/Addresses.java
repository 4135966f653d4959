package dev.warren.edge.discovery;

import dev.warren.messaging.registry.Instance;
import io.micronaut.context.annotation.Value;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpRequest;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;

/** The URLs of instances. They use HTTPS if this instance serves HTTPS. */
@Singleton
public final class Addresses {

    private static final Pattern CONSOLE_PATH = Pattern.compile("(/[\\w-]{1,100}){1,10}");

    private final String scheme;
    private final String consoleToken;

    /** @param consoleToken the login for the consoles of added services, which only an unsecured local shop sets */
    Addresses(
            @Value("${micronaut.server.ssl.enabled:false}") boolean encrypted,
            @Value("${WARREN_DEV_CONSOLE_TOKEN:}") String consoleToken) {
        this.consoleToken = consoleToken;
        this.scheme = encrypted ? "https" : "http";
    }

    /** For example {@code http://127.0.0.1:8080}. */
    public URI of(Instance instance) {
        String host = instance.address().contains(":") ? "[" + instance.address() + "]" : instance.address();
        return URI.create(scheme + "://" + host + ":" + instance.port());
    }

    /** Returns the console that an added service has announced, such as {@code http://127.0.0.1:8084/warren}. */
    public Optional<URI> consoleOf(Instance instance) {
        // A caller that registers over HTTP can name any address.
        return Optional.ofNullable(instance.profile().documents().get("console"))
                .filter(path -> !instance.profile().foreign()
                        && CONSOLE_PATH.matcher(path).matches())
                .map(path -> of(instance).resolve(path));
    }

    /** Returns the link to a console's page, which signs the browser in if there is a token. */
    public URI pageOf(URI console) {
        return URI.create(console + (consoleToken.isEmpty() ? "/" : "/?token=" + consoleToken));
    }

    /** Returns a request for a call of a console's API, such as {@code search?q=1}. */
    public MutableHttpRequest<?> consoleRequest(URI console, String call) {
        var request = HttpRequest.GET(console + "/api/" + call);
        return consoleToken.isEmpty() ? request : request.header(HttpHeaders.COOKIE, "warren-console=" + consoleToken);
    }
}
