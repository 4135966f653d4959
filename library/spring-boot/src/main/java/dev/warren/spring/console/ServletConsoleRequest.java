package dev.warren.spring.console;

import dev.warren.console.internal.ConsoleRequest;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.security.Principal;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.security.web.csrf.CsrfToken;

/** Presents a servlet request to the console. */
record ServletConsoleRequest(HttpServletRequest request, String path) implements ConsoleRequest {

    /** Not {@code CsrfToken.class}, because Spring Security is optional. */
    private static final String CSRF_TOKEN = "org.springframework.security.web.csrf.CsrfToken";

    @Override
    public String method() {
        return request.getMethod();
    }

    @Override
    public String mountPath() {
        return request.getServletPath();
    }

    @Override
    public @Nullable String query() {
        return request.getQueryString();
    }

    @Override
    public @Nullable String header(String name) {
        String value = request.getHeader(name);
        // HTTP/2 has no Host header.
        return value == null && name.equals("Host") ? request.getServerName() : value;
    }

    @Override
    public InputStream body() throws IOException {
        return request.getInputStream();
    }

    @Override
    public @Nullable User user() {
        Principal principal = request.getUserPrincipal();
        return principal == null ? null : new User(principal.getName(), request::isUserInRole);
    }

    @Override
    public Map<String, String> csrfHeaders() {
        return request.getAttribute(CSRF_TOKEN) instanceof CsrfToken token
                ? Map.of(token.getHeaderName(), token.getToken())
                : Map.of();
    }
}
