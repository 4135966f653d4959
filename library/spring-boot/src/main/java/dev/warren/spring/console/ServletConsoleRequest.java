package dev.warren.spring.console;

import dev.warren.console.ConsoleRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.io.InputStream;
import java.security.Principal;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.security.web.csrf.CsrfToken;

/** Presents a servlet request to the console. */
record ServletConsoleRequest(HttpServletRequest request, String path) implements ConsoleRequest {

    private static final Pattern LOOPBACK = Pattern.compile("127(\\.[0-9]{1,3}){3}|\\[?(0:0:0:0:0:0:0:1|::1)]?");

    /**
     * Tomcat sets it when it trusts the peer as a proxy. It has then replaced the peer's address with one that the client
     * may have chosen, and removed the header.
     */
    private static final String FORWARDED_BY_TOMCAT = "org.apache.tomcat.request.forwarded";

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
        HttpServletRequest original = original();
        String value = original.getHeader(name);
        // HTTP/2 has no Host header.
        return value == null && name.equals("Host") ? original.getServerName() : value;
    }

    @Override
    public InputStream body() throws IOException {
        return request.getInputStream();
    }

    @Override
    public boolean isLocalConnection() {
        HttpServletRequest original = original();
        return LOOPBACK.matcher(original.getRemoteAddr()).matches()
                && LOOPBACK.matcher(original.getLocalAddr()).matches()
                && !original.getProtocol().equals("HTTP/1.0")
                && request.getAttribute(FORWARDED_BY_TOMCAT) == null;
    }

    /** Spring's ForwardedHeaderFilter wraps the request, hides the forwarding headers and reports their values. */
    private HttpServletRequest original() {
        HttpServletRequest original = request;
        while (original instanceof HttpServletRequestWrapper wrapper) {
            original = (HttpServletRequest) wrapper.getRequest();
        }
        return original;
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
