package dev.warren.orders.page;

import dev.warren.edge.security.Roles;
import dev.warren.orders.support.Finding;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;
import java.util.List;
import java.util.UUID;

/** Finds customers, also those without orders. It is for operators, because support may not list users. */
@Hidden
@Controller("/page/api/customers")
@Secured(Roles.OPERATOR)
@ExecuteOn(TaskExecutors.BLOCKING)
class CustomersController {

    private final Finding finding;

    CustomersController(Finding finding) {
        this.finding = finding;
    }

    @Get
    List<UUID> find(@QueryValue String q) {
        return finding.users(q);
    }
}
