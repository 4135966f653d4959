package dev.warren.orders.prices;

import java.util.List;
import java.util.stream.Collectors;

/** New prices are refused, and nothing has changed. The message names the prices, and the caller adds the remedy. */
public final class PricesRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_NAMED = 20;

    /** What the sender of the prices has left open. */
    public enum Reason {
        /** A stored price would be removed, and no new one takes its place. */
        REMOVES_PRICES,
        /** A price without dates would replace a sale or a planned change, too. */
        REPLACES_PERIODS,
        /** A price neither states nor inherits a tax rate, although other prices in its currency have one. */
        LACKS_RATE,
        /** A price without a tax rate replaces prices with different ones. */
        AMBIGUOUS_RATE
    }

    private final Reason reason;

    PricesRefusedException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    PricesRefusedException(Reason reason, String problem, List<Price> prices) {
        this(reason, problem + ": " + describe(prices));
    }

    /** Names the first few prices, and counts the others. */
    public static String describe(List<Price> prices) {
        int more = prices.size() - MAX_NAMED;
        return prices.stream()
                .limit(MAX_NAMED)
                .map(Price::toString)
                .collect(Collectors.joining(", ", "", more > 0 ? " and %s more".formatted(more) : ""));
    }

    public Reason reason() {
        return reason;
    }
}
