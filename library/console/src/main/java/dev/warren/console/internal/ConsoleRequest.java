package dev.warren.console.internal;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An HTTP request, as an adapter presents it to the console. */
public interface ConsoleRequest {

    /** A user whom the application has authenticated. */
    record User(String name, Predicate<String> hasRole) {}

    String method();

    /** Returns the path at which the console is mounted, such as {@code /warren}. */
    String mountPath();

    /** Returns the rest of the path: empty, or starting with a slash. */
    String path();

    /** Returns the query, still percent-encoded. */
    @Nullable
    String query();

    @Nullable
    String header(String name);

    InputStream body() throws IOException;

    @Nullable
    User user();

    /** Returns the headers that the application's own protection against cross-site requests expects with a change. */
    default Map<String, String> csrfHeaders() {
        return Map.of();
    }
}
