package dev.warren.orders.page;

import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.Provider;
import dev.warren.orders.saga.Approvals;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.security.annotation.Secured;
import io.micronaut.security.authentication.Authentication;
import io.swagger.v3.oas.annotations.Hidden;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Returns the caller's role. The page cannot read it from the token, because claim and role names are configurable. */
@Hidden
@Controller("/page/api/session")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.WAREHOUSE})
class SessionController {

    /**
     * @param userId the id of a customer; null for staff
     * @param role {@code operator}, {@code support}, {@code warehouse} or {@code customer}; everyone is an operator
     *     unless secured
     * @param simulated whether payments are simulated, which the tour and the sample orders require
     * @param hasApprovals whether any approver is listed, which changes the saga map
     * @param links null unless the caller is an operator
     */
    @Introspected
    record Session(
            String user,
            @Nullable UUID userId,
            String role,
            boolean secured,
            boolean simulated,
            boolean hasApprovals,
            @Nullable Links links) {}

    private final boolean isSimulated;
    private final boolean hasApprovals;

    private final Links links;

    SessionController(Provider provider, Approvals approvals, Links links) {
        this.links = links;
        isSimulated = provider == Provider.SIMULATED;
        hasApprovals = !approvals.approvers().isEmpty();
    }

    @Get
    Session session(HttpRequest<?> request, Caller caller) {
        var token = request.getUserPrincipal(Authentication.class);
        String role = token.map(SessionController::role).orElse("operator");
        return new Session(
                caller.name(),
                caller.only().orElse(null),
                role,
                token.isPresent(),
                isSimulated,
                hasApprovals,
                role.equals("operator") ? links : null);
    }

    private static String role(Authentication token) {
        if (token.getRoles().contains(Roles.OPERATOR)) {
            return "operator";
        }
        if (token.getRoles().contains(Roles.SUPPORT)) {
            return "support";
        }
        return token.getRoles().contains(Roles.WAREHOUSE) ? "warehouse" : "customer";
    }
}
