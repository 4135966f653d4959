package dev.warren.payments.http;

import dev.warren.edge.problem.Ids;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.payments.storage.PaymentSummary;
import dev.warren.payments.storage.Payments;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Reports to the live page which orders are no longer paid, which their status does not show. */
@Hidden
@Controller("/page/api/reversals")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class ReversalsController {

    private final Payments payments;

    ReversalsController(Payments payments) {
        this.payments = payments;
    }

    /** @param orders comma-separated ids, whose number the longest request line limits */
    @Get
    Map<UUID, Reversal> reversals(@QueryValue String orders, Caller caller) throws SQLException {
        List<UUID> ids = Stream.of(orders.split(",", -1))
                .map(it -> Ids.parse("orders", it))
                .toList();
        var byOrder = new HashMap<UUID, Reversal>();
        for (PaymentSummary payment : payments.ofOrders(ids, caller.only())) {
            Reversal.of(payment.amount(), payment.returns()).ifPresent(it -> byOrder.put(payment.orderId(), it));
        }
        return byOrder;
    }
}
