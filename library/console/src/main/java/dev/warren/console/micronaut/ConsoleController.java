package dev.warren.console.micronaut;

import dev.warren.console.internal.Console;
import dev.warren.console.internal.ConsoleResponse;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.env.Environment;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.runtime.server.event.ServerStartupEvent;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.micronaut.security.rules.SecurityRule;

/** Mounts the console. With Micronaut Security, its routes require a signed-in user, whose roles the console checks. */
@Controller(value = "${warren.console.path:/warren}", consumes = MediaType.ALL, produces = MediaType.ALL)
@Requires(property = "warren.console.enabled", value = "true")
@Requires(property = "warren.enabled", notEquals = "false")
@Requires(classes = WarrenTemplate.class)
@Secured(SecurityRule.IS_AUTHENTICATED)
class ConsoleController implements ApplicationEventListener<ServerStartupEvent> {

    private final WarrenTemplate template;
    private final Console console;
    private final String mountPath;

    ConsoleController(WarrenTemplate template, Environment environment, ConsoleFactory factory) {
        this.template = template;
        mountPath = environment
                        .getProperty("micronaut.server.context-path", String.class, "")
                        .replaceFirst("^/?(?=.)", "/")
                        .replaceFirst("/+$", "")
                + Console.checkedPath(ConsoleFactory.property(environment, "path", "/warren"));
        console = factory.console();
    }

    /** Starts to build the index, and makes a wrong property fail the start instead of the first request. */
    @Override
    public void onApplicationEvent(ServerStartupEvent event) {
        Console.prepare(template.warren());
    }

    @Get(uris = {"/", "/{+path}"})
    @ExecuteOn(TaskExecutors.BLOCKING)
    HttpResponse<byte[]> read(HttpRequest<?> request, @Nullable String path) {
        return answer(request, new byte[0]);
    }

    @Post("/{+path}")
    @ExecuteOn(TaskExecutors.BLOCKING)
    HttpResponse<byte[]> change(HttpRequest<?> request, String path, @Body @Nullable byte[] body) {
        return answer(request, body == null ? new byte[0] : body);
    }

    private HttpResponse<byte[]> answer(HttpRequest<?> request, byte[] body) {
        ConsoleResponse answer = console.handle(new MicronautConsoleRequest(request, mountPath, body));
        MutableHttpResponse<byte[]> response = HttpResponse.status(HttpStatus.valueOf(answer.status()));
        answer.headers().forEach(response::header);
        return response.body(answer.body());
    }
}
