package dev.warren.console.internal;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Adapts the console to the JDK's HTTP server. */
record JdkHandler(Console console, Function<HttpExchange, ConsoleRequest.@Nullable User> users) implements HttpHandler {

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            ConsoleResponse response = console.handle(new Request(exchange, users));
            response.headers().forEach(exchange.getResponseHeaders()::set);
            boolean hasBody =
                    response.body().length > 0 && !exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(response.status(), hasBody ? response.body().length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(response.body());
            }
        }
    }

    private record Request(HttpExchange exchange, Function<HttpExchange, @Nullable User> users)
            implements ConsoleRequest {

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
        public @Nullable User user() {
            return users.apply(exchange);
        }
    }
}
