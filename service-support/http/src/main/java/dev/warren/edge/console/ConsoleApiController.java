package dev.warren.edge.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.Warren;
import dev.warren.console.internal.Console;
import dev.warren.console.internal.ConsoleResponse;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;

/** Passes an operator's calls to the console's API. Like all routes of the live page, it can change in any release. */
@Hidden
@Controller(OperatorRequest.PATH)
@Secured(Roles.OPERATOR)
@Requires(beans = Warren.class)
@ExecuteOn(TaskExecutors.BLOCKING)
class ConsoleApiController {

    private final Console console;

    ConsoleApiController(Warren warren) {
        console = Console.of(() -> warren);
    }

    @Get(value = "/{+path}", headRoute = false)
    HttpResponse<byte[]> read(HttpRequest<?> request, String path, Caller caller) {
        return answer(new OperatorRequest(request, path, caller, new byte[0]));
    }

    @Post("/{+path}")
    HttpResponse<byte[]> change(HttpRequest<?> request, String path, Caller caller, @Body JsonNode parameters) {
        // The recovery of a period also delivers the events of a gap that the shop's restore has dismissed.
        if (path.endsWith("/recover") || path.startsWith("restore/")) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    "RECOVERY_REFUSED",
                    "A recovery could repeat work that a restore has lost in the other services too, such as a charge."
                            + " After a restore, run after-restore. Otherwise replay the missed events, and dismiss the gap");
        }
        return answer(
                new OperatorRequest(request, path, caller, parameters.toString().getBytes(UTF_8)));
    }

    private HttpResponse<byte[]> answer(OperatorRequest request) {
        ConsoleResponse answer = console.handle(request);
        MutableHttpResponse<byte[]> response = HttpResponse.status(HttpStatus.valueOf(answer.status()));
        answer.headers().forEach(response::header);
        return response.body(answer.body());
    }
}
