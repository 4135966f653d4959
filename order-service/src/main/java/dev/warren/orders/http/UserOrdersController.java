package dev.warren.orders.http;

import dev.warren.edge.cbor.Accept;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.CustomerTurns;
import dev.warren.edge.security.Roles;
import dev.warren.events.UserId;
import dev.warren.messaging.requests.Format;
import dev.warren.orders.customers.Customers;
import dev.warren.orders.customers.Customers.Customer.Known;
import dev.warren.orders.customers.Customers.Customer.Unknown;
import dev.warren.orders.customers.Customers.Customer.Untold;
import dev.warren.orders.storage.OrderFilter;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Produces;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import java.sql.SQLException;
import java.util.List;

/** Reads a user's orders while it requests the user from user-service. */
@Controller("/users")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
class UserOrdersController {

    private final Customers customers;
    private final Orders orders;
    private final OrderViews views;
    private final CustomerTurns turns;

    UserOrdersController(Customers customers, Orders orders, OrderViews views, CustomerTurns turns) {
        this.customers = customers;
        this.orders = orders;
        this.views = views;
        this.turns = turns;
    }

    /**
     * Returns a user and one page of that user's orders. If user-service does not reply in time, {@code user} is null
     * and {@code degraded} is true.
     */
    @Get("/{id}/orders")
    @Produces({MediaType.APPLICATION_JSON, "application/cbor"})
    @ExecuteOn(TaskExecutors.BLOCKING)
    HttpResponse<UserOrders> ordersOf(String id, PageRequest page, Caller caller, HttpRequest<?> http)
            throws SQLException {
        var user = new UserId(Ids.parse("id", id));
        if (!caller.mayActFor(user.value())) {
            throw unknown(user);
        }
        Format format = Accept.format(http);
        var customer = customers.find(user, format);
        var own = OrderFilter.ALL.ofUsers(List.of(user.value()));
        var found = turns.run(caller, () -> views.of(orders.page(own, page.after(), page.limit()), caller));
        var answer = switch (customer.join()) {
            case Known known -> UserOrders.of(known.user(), found);
            case Unknown unknown -> throw unknown(user);
            case Untold untold -> UserOrders.withoutUser(found);
        };
        return HttpResponse.ok(answer).contentType(format.mediaType());
    }

    private static ProblemException unknown(UserId user) {
        return ProblemException.notFound("user", user);
    }
}
