package dev.warren.users.domain;

import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * How much a user may owe.
 *
 * @param limit the maximum total of the user's unpaid orders; null if the user has no limit
 * @param reserved for the unpaid orders that were placed under a limit; above the limit only once that was lowered
 */
public record Credit(@Nullable Money limit, Money reserved) {

    public Credit {
        if (reserved.isNegative()) {
            throw new IllegalArgumentException("reserved credit must not be negative but was " + reserved);
        }
    }

    /** Nothing reserved yet. Without a limit, the currency is a placeholder until one is set. */
    public static Credit upTo(@Nullable Money limit) {
        return new Credit(limit, Money.zero(limit == null ? CurrencyUnit.EUR : limit.getCurrencyUnit()));
    }

    /** What further orders may take, or null if the user has no limit. */
    public @Nullable Money available() {
        return limit == null ? null : availableOrZero();
    }

    /** For rows and messages, which always have an amount, and a flag beside it for a user without a limit. */
    public Money limitOrZero() {
        return limit == null ? Money.zero(currency()) : limit;
    }

    /** See {@link #limitOrZero}. */
    public Money availableOrZero() {
        return reserved.isGreaterThan(limitOrZero())
                ? Money.zero(currency())
                : limitOrZero().minus(reserved);
    }

    public CurrencyUnit currency() {
        return reserved.getCurrencyUnit();
    }

    Credit withLimit(@Nullable Money limit) {
        return limit != null && mayChangeCurrency() ? upTo(limit) : new Credit(limit, reserved);
    }

    boolean mayChangeCurrency() {
        return limitOrZero().isZero() && reserved.isZero();
    }

    Credit reserve(Money amount) {
        return new Credit(limit, reserved.plus(amount));
    }

    Credit release(Money amount) {
        return new Credit(limit, reserved.minus(amount));
    }
}
