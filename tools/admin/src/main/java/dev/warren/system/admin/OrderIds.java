package dev.warren.system.admin;

import dev.warren.local.errors.LocalException;
import dev.warren.system.http.Edge;
import dev.warren.system.http.ServiceCalls;
import dev.warren.system.shop.LocalShop;
import dev.warren.system.shop.Service;
import dev.warren.system.text.Typed;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts an order's id. The running system completes the short form that the live page and {@code watch} show. */
public final class OrderIds implements ITypeConverter<UUID> {

    private static final Pattern SHORT = Pattern.compile("\\W*([0-9a-f]{8})\\W*");

    @Override
    public UUID convert(String typed) {
        try {
            return whole(typed, () -> LocalShop.get().edge(Service.ORDER));
        } catch (LocalException e) {
            throw new TypeConversionException("cannot look up the short order id: " + e.getMessage());
        }
    }

    public static UUID whole(String typed, Supplier<Edge> orders) {
        var end = SHORT.matcher(typed.toLowerCase(Locale.ROOT));
        if (!end.matches()) {
            return Typed.id(typed);
        }
        List<String> found = ServiceCalls.done(() -> orders.get().get("/orders?q=" + end.group(1)))
                .path("items")
                .valueStream()
                .map(order -> order.path("id").asText())
                .filter(id -> id.endsWith(end.group(1)))
                .toList();
        if (found.size() != 1) {
            throw new TypeConversionException(
                    found.isEmpty()
                            ? "no order id ends in " + end.group(1)
                            : "the short id matches several orders. Specify one of " + String.join(", ", found));
        }
        return UUID.fromString(found.getFirst());
    }
}
