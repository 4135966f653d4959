package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderLine;
import dev.warren.orders.saga.LineCount;
import io.micronaut.core.annotation.Introspected;
import java.util.List;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A line for shipping, a fee or added tax.
 *
 * @param line the number of the line; the charges follow the goods
 * @param kind {@code SHIPPING}, {@code FEE} or {@code TAX}
 * @param amount what the line adds to the total, after its discount
 * @param discount omitted if there is none
 * @param taxRate the rate that the amount includes, or that a tax adds; omitted if it is unknown
 * @param covers the numbers of the lines on which a tax is levied; omitted for the other kinds
 * @param refunded whether a return has included the shipping or fee. Always false for a tax, which is refunded with the
 *     lines that it covers
 */
@Introspected
@JsonInclude(JsonInclude.Include.NON_NULL)
record ChargeView(
        int line,
        String kind,
        @Nullable String name,
        Money amount,
        @Nullable Money discount,
        @Nullable ExactRate taxRate,
        @Nullable List<Integer> covers,
        boolean refunded) {

    static ChargeView of(int number, OrderLine line, LineCount count) {
        return new ChargeView(
                number,
                line.kind().name(),
                line.name(),
                line.amount(),
                line.discount(),
                line.taxRate(),
                line.covers(),
                count.cancelled() > 0);
    }
}
