package dev.warren.console.micronaut;

import dev.warren.console.internal.ConsoleRequest;
import io.micronaut.core.reflect.ClassUtils;
import io.micronaut.http.HttpRequest;
import io.micronaut.security.authentication.Authentication;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.Principal;
import org.jspecify.annotations.Nullable;

/** Presents a Micronaut request to the console. */
record MicronautConsoleRequest(HttpRequest<?> request, String mountPath, byte[] content) implements ConsoleRequest {

    private static final boolean HAS_SECURITY = ClassUtils.isPresent(
            "io.micronaut.security.authentication.Authentication", MicronautConsoleRequest.class.getClassLoader());

    @Override
    public String method() {
        return request.getMethodName().equals("HEAD") ? "GET" : request.getMethodName();
    }

    @Override
    public String path() {
        String path = request.getPath();
        return path.startsWith(mountPath) ? path.substring(mountPath.length()) : path;
    }

    @Override
    public @Nullable String query() {
        return request.getUri().getRawQuery();
    }

    @Override
    public @Nullable String header(String name) {
        return request.getHeaders().get(name);
    }

    @Override
    public InputStream body() {
        return new ByteArrayInputStream(content);
    }

    @Override
    public @Nullable User user() {
        Principal principal = request.getUserPrincipal().orElse(null);
        return principal == null
                ? null
                : new User(
                        principal.getName(),
                        role -> HAS_SECURITY
                                && principal instanceof Authentication signedIn
                                && signedIn.getRoles().contains(role));
    }
}
