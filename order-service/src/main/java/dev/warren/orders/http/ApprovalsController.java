package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.edge.paging.Page;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.orders.saga.Approvals;
import dev.warren.orders.saga.Order;
import dev.warren.orders.storage.Orders;
import dev.warren.orders.support.Diagnosis;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows the names of approvers to staff. A name such as {@code fraud} must not reach the customer. */
@Controller("/orders")
@Secured({Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class ApprovalsController {

    private final Approvals approvals;
    private final Orders orders;
    private final Diagnosis diagnosis;

    ApprovalsController(Approvals approvals, Orders orders, Diagnosis diagnosis) {
        this.approvals = approvals;
        this.orders = orders;
        this.diagnosis = diagnosis;
    }

    /**
     * A service that must approve each order.
     *
     * @param running whether the registry has an instance of it
     */
    @Introspected
    record Approver(String name, boolean running) {}

    /**
     * The state of an order's approval.
     *
     * @param awaiting the approvers that the order is waiting for
     * @param refusedBy the approver that refused the order, or those that had not answered at its deadline
     * @param refusalCode the approver's code, or {@code timeout}; null unless the order was refused
     */
    @Introspected
    @JsonInclude(JsonInclude.Include.ALWAYS)
    record ApprovalView(
            List<String> awaiting,
            List<String> refusedBy,
            @Nullable String refusalCode) {}

    /** Lists the services that must approve each order, sorted by name. */
    @Get("/approvers")
    Page<Approver> approvers() {
        return Page.all(approvals.approvers()).map(name -> new Approver(name, diagnosis.isRunning(name)));
    }

    /** Returns the approvers that an order is waiting for, or that refused it. */
    @Get("/{id}/approval")
    ApprovalView orderApproval(String id) throws SQLException {
        Order order = orders.find(new OrderId(Ids.parse("id", id)), Optional.empty())
                .orElseThrow(() -> ProblemException.notFound("order", id));
        if (order.refusal() instanceof Order.Refusal refusal) {
            return new ApprovalView(List.of(), refusal.approvers(), refusal.code());
        }
        return new ApprovalView(order instanceof Order.AwaitingApproval it ? it.pending() : List.of(), List.of(), null);
    }
}
