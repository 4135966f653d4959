package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What an order costs at one tax rate. {@code net} and {@code tax} add up to {@code gross}.
 *
 * @param rate without trailing zeros; null for an added tax whose rate is unknown
 * @since 0.1.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TaxAmount(@Nullable ExactRate rate, Money net, Money tax, Money gross) {

    public TaxAmount {
        Checks.notNegative("net", net);
        Checks.notNegative("tax", tax);
        Checks.notNegative("gross", gross);
        Checks.sameCurrency("tax", tax, net);
        if (!gross.equals(net.plus(tax))) {
            throw new InvalidFieldException(
                    "gross", "must be the sum of net and tax, %s, but was %s".formatted(net.plus(tax), gross));
        }
    }
}
