package dev.warren.orders.customers;

import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Callers;
import dev.warren.orders.storage.OrderListSizes;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** Obeys {@link PageRequest#MAX_LIST_SIZE}, so that a customer's export is refused before it reads any order. */
@ServerFilter(value = "/orders", methods = HttpMethod.GET)
final class ListSizeCheck implements Ordered {

    private final OrderListSizes sizes;
    private final Callers callers;

    ListSizeCheck(OrderListSizes sizes, Callers callers) {
        this.sizes = sizes;
        this.callers = callers;
    }

    @RequestFilter
    @ExecuteOn(TaskExecutors.BLOCKING)
    void check(HttpRequest<?> request) throws SQLException {
        Optional<Long> limit = request.getHeaders().get(PageRequest.MAX_LIST_SIZE, Long.class);
        String userId = request.getParameters().get("userId");
        if (limit.isEmpty() || userId == null) {
            return;
        }
        UUID user = Ids.parse("userId", userId);
        if (mayExport(request, user) && sizes.atLeast(user) > limit.get()) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    Codes.CONFLICT,
                    "The orders of user %s exceed %s characters. Omit the header %s to read them in pages"
                            .formatted(user, limit.get(), PageRequest.MAX_LIST_SIZE));
        }
    }

    /** The refusal would tell any other caller how much the user has ordered. */
    private boolean mayExport(HttpRequest<?> request, UUID user) {
        return callers.of(request)
                .filter(it -> it.isOperator() || it.only().equals(Optional.of(user)))
                .isPresent();
    }

    @Override
    public int getOrder() {
        return ServerFilterPhase.SECURITY.after();
    }
}
