package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.ReturnedUnits;
import dev.warren.orders.saga.History;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import java.util.List;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A return, or a cancellation of single units.
 *
 * @param number the number of the return within its order, from 1
 * @param restock whether the units went back into stock
 * @param worth what was paid for the units
 * @param refund what is owed for the units: their worth, or what an operator chose. Less is refunded if less
 *     remains of the payment
 * @param requestedBy the member of staff who entered it; returned only to support and operators
 */
@Introspected
@JsonInclude(JsonInclude.Include.NON_NULL)
record ReturnView(
        int number,
        Instant returnedAt,
        List<ReturnedUnits> items,
        boolean restock,
        Money worth,
        Money refund,
        @Nullable String requestedBy) {

    static ReturnView of(History.Return it, boolean isForStaff) {
        Money worth = Money.total(it.items().stream().map(ReturnedUnits::amount).toList());
        return new ReturnView(
                it.number(), it.at(), it.items(), it.restock(), worth, it.refund(), isForStaff ? it.author() : null);
    }
}
