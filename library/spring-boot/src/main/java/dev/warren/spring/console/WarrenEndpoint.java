package dev.warren.spring.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.boot.actuate.endpoint.annotation.Selector.Match.ALL_REMAINING;

import dev.warren.console.internal.Console;
import dev.warren.console.internal.ConsoleResponse;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Serves the console's API as the Actuator endpoint {@code warren}, with the console's access rules. Actuator consumes
 * the body of a request, so all parameters are in the query.
 */
@WebEndpoint(id = "warren")
final class WarrenEndpoint {

    private static final String JSON = "application/json";

    private final Console console;

    WarrenEndpoint(Console console) {
        this.console = console;
    }

    @ReadOperation(produces = JSON)
    public WebEndpointResponse<String> overview() {
        return call("overview");
    }

    @ReadOperation(produces = JSON)
    public WebEndpointResponse<String> read(@Selector(match = ALL_REMAINING) String... path) {
        return call(path);
    }

    @WriteOperation(produces = JSON)
    public WebEndpointResponse<String> change(@Selector(match = ALL_REMAINING) String... path) {
        return call(path);
    }

    private WebEndpointResponse<String> call(String... path) {
        var request = ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getRequest();
        ConsoleResponse response = console.handle(new ServletConsoleRequest(request, "/api/" + String.join("/", path)));
        return new WebEndpointResponse<>(new String(response.body(), UTF_8), response.status());
    }
}
