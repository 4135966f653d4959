package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.edge.paging.Page;
import dev.warren.events.UserLookup;
import io.micronaut.core.annotation.Introspected;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A user and one page of that user's orders, newest first.
 *
 * @param user the user's details; null if the lookup in user-service failed or timed out
 * @param degraded whether {@code user} is null because the lookup in user-service failed or timed out
 * @param nextCursor the cursor for the next page; null on the last page
 */
@Introspected
@JsonInclude(JsonInclude.Include.ALWAYS)
record UserOrders(
        @Nullable User user,
        boolean degraded,
        List<OrderView> orders,
        @Nullable String nextCursor) {

    static UserOrders of(UserLookup.Found user, Page<OrderView> orders) {
        return new UserOrders(User.of(user), false, orders.items(), orders.nextCursor());
    }

    static UserOrders withoutUser(Page<OrderView> orders) {
        return new UserOrders(null, true, orders.items(), orders.nextCursor());
    }

    /** A user and the user's credit, as {@code GET /users/{id}} returns them. */
    @Introspected
    record User(UUID id, String name, String email, Credit credit) {

        static User of(UserLookup.Found user) {
            var credit = user.credit();
            return new User(
                    user.id().value(),
                    user.name(),
                    user.email(),
                    Boolean.TRUE.equals(credit.unlimited())
                            ? new Credit(null, credit.reserved(), null)
                            : new Credit(credit.limit(), credit.reserved(), credit.available()));
        }
    }

    /**
     * @param limit the maximum total of the user's unpaid orders; omitted if the user has no limit
     * @param reserved the credit that is reserved for unpaid orders
     * @param available the credit that is available for new orders; omitted if the user has no limit
     */
    @Introspected
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Credit(
            @Nullable Money limit, Money reserved, @Nullable Money available) {}
}
