package dev.warren.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.InputStream;
import java.security.Principal;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Adapts the console to the JDK's HTTP server. */
record JdkHandler(WarrenConsole console, BiPredicate<Principal, String> hasRole) implements HttpHandler {

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            ConsoleResponse response = console.handle(new Request(exchange, hasRole));
            response.headers().forEach(exchange.getResponseHeaders()::set);
            boolean hasBody =
                    response.body().length > 0 && !exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(response.status(), hasBody ? response.body().length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(response.body());
            }
        }
    }

    private record Request(HttpExchange exchange, BiPredicate<Principal, String> hasRole) implements ConsoleRequest {

        @Override
        public String method() {
            return exchange.getRequestMethod();
        }

        @Override
        public String mountPath() {
            return exchange.getHttpContext().getPath().replaceFirst("/$", "");
        }

        @Override
        public String path() {
            return exchange.getRequestURI().getPath().substring(mountPath().length());
        }

        @Override
        public @Nullable String query() {
            return exchange.getRequestURI().getRawQuery();
        }

        @Override
        public @Nullable String header(String name) {
            return exchange.getRequestHeaders().getFirst(name);
        }

        @Override
        public InputStream body() {
            return exchange.getRequestBody();
        }

        @Override
        public boolean isLocalConnection() {
            return exchange.getRemoteAddress().getAddress().isLoopbackAddress()
                    && exchange.getLocalAddress().getAddress().isLoopbackAddress()
                    && !exchange.getProtocol().equals("HTTP/1.0");
        }

        @Override
        public @Nullable User user() {
            var principal = exchange.getPrincipal();
            return principal == null ? null : new User(principal.getUsername(), role -> hasRole.test(principal, role));
        }
    }
}
