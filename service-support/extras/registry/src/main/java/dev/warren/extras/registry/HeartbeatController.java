package dev.warren.extras.registry;

import dev.warren.Warren;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Roles;
import dev.warren.internal.requests.HeartbeatRegistry;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;

/**
 * Gives the live page the last heartbeat of an instance. The path is not below {@code /services} or {@code /registry},
 * which a registrant's token may read too.
 */
@Hidden
@Controller("/page/api/heartbeats")
@Secured(Roles.OPERATOR)
class HeartbeatController {

    private final Warren warren;

    HeartbeatController(Warren warren) {
        this.warren = warren;
    }

    @Get("/{id}")
    String lastHeartbeat(String id) {
        return ((HeartbeatRegistry) warren.registry())
                .lastHeartbeatJson(Ids.parse("id", id))
                .orElseThrow(() -> ProblemException.notFound("heartbeat of the instance", id));
    }
}
