package dev.warren.orders.prices;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderLine;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The price of one unit, including tax.
 *
 * @param from when the price takes effect (inclusive); null if it has no start
 * @param until when the price expires (exclusive); null if it does not expire
 * @param name the name of the article; omitted if it is unknown
 * @param taxRate the rate of the tax that the price includes; omitted if it is unknown
 */
@Introspected
public record Price(
        String sku,
        Money price,
        @Nullable Instant from,
        @Nullable Instant until,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String name,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ExactRate taxRate) {
    /** The earliest value of {@code from} and {@code until}. */
    public static final Instant EARLIEST = Instant.parse("1900-01-01T00:00:00Z");

    private static final Instant END = Instant.parse("9999-12-31T23:59:59.999Z");

    /** What keeps these from being a list, in words. */
    public static Optional<String> contradiction(List<Price> prices) {
        Price before = null;
        for (Price it : sorted(prices)) {
            if (it.begins().toEpochMilli() >= it.ends().toEpochMilli()) {
                return Optional.of("%s must end after it begins".formatted(it));
            }
            if (before != null
                    && before.sku.equals(it.sku)
                    && before.price.isSameCurrency(it.price)
                    && it.begins().isBefore(before.ends())) {
                return Optional.of("%s overlaps %s; end the first period when the second begins".formatted(before, it));
            }
            before = it;
        }
        return Optional.empty();
    }

    /** @throws IllegalArgumentException if no order could hold it */
    public Price {
        price = new OrderLine(OrderLine.Kind.GOODS, sku, name, 1, price, null, taxRate, null).unitPrice();
        taxRate = taxRate == null ? null : taxRate.normalized();
        requireSupportedYear("from", from);
        requireSupportedYear("until", until);
    }

    public Price(String sku, Money price, @Nullable Instant from, @Nullable Instant until) {
        this(sku, price, from, until, null, null);
    }

    /** Returns this price with another name and tax rate. */
    public Price with(@Nullable String otherName, @Nullable ExactRate otherRate) {
        return new Price(sku, price, from, until, otherName, otherRate);
    }

    private static void requireSupportedYear(String field, @Nullable Instant time) {
        if (time != null && (time.isBefore(EARLIEST) || time.isAfter(END))) {
            throw new IllegalArgumentException(
                    "%s must be in the years 1900 to 9999 but was %s".formatted(field, time));
        }
    }

    public static List<Price> sorted(List<Price> prices) {
        return prices.stream()
                .sorted(Comparator.comparing(Price::sku)
                        .thenComparing(it -> it.price.getCurrencyUnit())
                        .thenComparing(Price::begins))
                .toList();
    }

    /** Returns whether both periods include an instant at or after {@code earliest}. */
    boolean overlaps(Price other, Instant earliest) {
        Instant end = ends().isBefore(other.ends()) ? ends() : other.ends();
        return begins().isBefore(end) && other.begins().isBefore(end) && earliest.isBefore(end);
    }

    /** Returns whether this price has a tax rate, which may be zero, and applies now or later. */
    public boolean isTaxed(Instant now) {
        return taxRate != null && !hasEnded(now);
    }

    public CurrencyUnit currency() {
        return price.getCurrencyUnit();
    }

    boolean hasEnded(Instant now) {
        return !ends().isAfter(now);
    }

    /** Returns this price for the part of its period that lies between two instants, if there is one. */
    Optional<Price> between(Instant start, Instant end) {
        var part = new Price(
                sku, price, start.isAfter(begins()) ? start : from, end.isBefore(ends()) ? end : until, name, taxRate);
        return Optional.of(part).filter(it -> it.begins().isBefore(it.ends()));
    }

    Instant begins() {
        return from == null ? EARLIEST : from;
    }

    Instant ends() {
        return until == null ? END : until;
    }

    @Override
    public String toString() {
        return sku + " at " + price + (from == null ? "" : " from " + from) + (until == null ? "" : " until " + until);
    }
}
