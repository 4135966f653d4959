package dev.warren.edge.console;

import dev.warren.console.internal.ConsoleRequest;
import dev.warren.edge.security.Caller;
import io.micronaut.http.HttpRequest;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Presents to the console a request that the service has already accepted as an operator's. */
record OperatorRequest(HttpRequest<?> request, String route, Caller caller, byte[] content) implements ConsoleRequest {

    static final String PATH = "/page/api/console";

    @Override
    public String method() {
        return request.getMethodName();
    }

    @Override
    public String mountPath() {
        return PATH;
    }

    @Override
    public String path() {
        return "/api/" + route;
    }

    @Override
    public @Nullable String query() {
        return request.getUri().getRawQuery();
    }

    /**
     * Passes the console's checks for requests from other sites, because the service has applied its own. The console
     * would compare the origin with {@code Host}, which the gateway replaces.
     */
    @Override
    public @Nullable String header(String name) {
        return name.equals("X-Warren-Console") ? "1" : null;
    }

    @Override
    public InputStream body() {
        return new ByteArrayInputStream(content);
    }

    @Override
    public User user() {
        return new User(caller.name(), role -> true);
    }
}
