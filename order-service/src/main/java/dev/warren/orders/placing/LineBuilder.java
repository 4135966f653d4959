package dev.warren.orders.placing;

import static dev.warren.edge.problem.ProblemException.invalid;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.ExactRate;
import dev.warren.events.InvalidFieldException;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLine.Kind;
import dev.warren.events.OrderLines;
import dev.warren.orders.placing.OrderRequest.Charge;
import dev.warren.orders.placing.OrderRequest.Discount;
import dev.warren.orders.placing.OrderRequest.Item;
import io.micronaut.http.HttpStatus;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Turns the items, charges and discounts of a request into an order's lines. Each error names the request's field. */
final class LineBuilder {

    private final CurrencyUnit currency;
    private final int goods;
    private List<OrderLine> lines = new ArrayList<>();

    private LineBuilder(CurrencyUnit currency, int goods) {
        this.currency = currency;
        this.goods = goods;
    }

    /**
     * @param items the request's items, completed from the price list or from an earlier order
     * @throws ProblemException 400 if an item has no price, or the values do not fit together
     */
    static List<OrderLine> build(List<Item> items, List<Charge> charges, List<Discount> discounts) {
        var builder = new LineBuilder(items.getFirst().requirePrice(0).getCurrencyUnit(), items.size());
        items.forEach(builder::add);
        charges.forEach(builder::add);
        try {
            builder.apply(discounts);
        } catch (InvalidFieldException e) {
            // Everything but the size of the sums has been validated.
            throw invalid("discounts", null, "cannot be applied, because a sum " + e.reason());
        }
        builder.checkTaxes();
        return List.copyOf(builder.lines);
    }

    /**
     * Refuses a shipping or fee charge without a rate if another line includes tax, because its tax would be missing
     * from the receipt and the export. This is no part of {@link #build}, which must also rebuild the lines of a stored
     * order to recognize a repeated request.
     *
     * @throws ProblemException 400 for the first such charge
     */
    static void requireRatesOfCharges(List<OrderLine> lines) {
        if (lines.stream().noneMatch(it -> it.kind() != Kind.TAX && rate(it).signum() > 0)) {
            return;
        }
        List<OrderLine> charges =
                lines.stream().filter(it -> it.kind() != Kind.GOODS).toList();
        for (int i = 0; i < charges.size(); i++) {
            if (charges.get(i).kind() != Kind.TAX && charges.get(i).taxRate() == null) {
                String field = "charges[%s].taxRate".formatted(i);
                throw new ProblemException(
                                HttpStatus.BAD_REQUEST,
                                Codes.MISSING_FIELD,
                                field + " must be present, because other lines of the order include tax. Send the rate"
                                        + " that the charge includes, or \"0\" if it is exempt")
                        .at(field, null);
            }
        }
    }

    private void add(Item item) {
        Money price = item.requirePrice(lines.size());
        checkAmount("items[" + lines.size() + "].unitPrice", price);
        lines.add(
                new OrderLine(Kind.GOODS, item.sku(), item.name(), item.quantity(), price, null, item.taxRate(), null));
    }

    private void add(Charge charge) {
        String at = source(lines.size() + 1);
        checkAmount(at + ".amount", charge.amount());
        Kind kind = Kind.valueOf(charge.kind());
        if (kind != Kind.TAX && charge.covers() != null) {
            throw invalid(at + ".covers", null, "must be omitted, because the kind is %s and not TAX".formatted(kind));
        }
        List<Integer> covers = kind == Kind.TAX ? covers(at + ".covers", charge.covers()) : null;
        lines.add(new OrderLine(kind, null, charge.name(), 1, charge.amount(), null, charge.taxRate(), covers));
    }

    /** The numbers are sorted, so that their order makes no difference to a repeated request. */
    private List<Integer> covers(String field, @Nullable List<Integer> requested) {
        if (requested == null) {
            return IntStream.rangeClosed(1, goods).boxed().toList();
        }
        List<Integer> covers = requested.stream().distinct().sorted().toList();
        if (covers.isEmpty() || covers.size() < requested.size()) {
            throw invalid(field, requested, "must name at least one line, each once. Omit it to cover all items");
        }
        return covers;
    }

    private void apply(List<Discount> discounts) {
        Money ofOrder = Money.zero(currency);
        for (int i = 0; i < discounts.size(); i++) {
            Discount discount = discounts.get(i);
            String at = "discounts[%s]".formatted(i);
            checkAmount(at + ".amount", discount.amount());
            if (discount.amount().isZero()) {
                throw badAmount(at + ".amount", discount.amount(), "must be more than zero");
            }
            if (discount.line() == null) {
                ofOrder = ofOrder.plus(discount.amount());
            } else {
                applyToLine(at, discount.line(), discount.amount());
            }
        }
        if (ofOrder.isPositive()) {
            Money base = OrderLines.total(lines.subList(0, goods));
            if (ofOrder.isGreaterThan(base)) {
                throw invalid(
                        "discounts",
                        ofOrder.getAmount().toPlainString(),
                        "for the whole order must be at most the amount of its items, %s, but were %s"
                                .formatted(base, ofOrder));
            }
            lines = OrderLines.discounted(lines, ofOrder);
        }
    }

    private void applyToLine(String at, int number, Money discount) {
        OrderLine line = requireNoTaxLine(at + ".line", number);
        if (discount.isGreaterThan(line.amount())) {
            throw badAmount(
                    at + ".amount",
                    discount,
                    "must be at most what remains of line %s, %s,".formatted(number, line.amount()));
        }
        lines.set(number - 1, line.less(discount));
    }

    private void checkTaxes() {
        var rates = new HashMap<Integer, BigDecimal>();
        for (int number = goods + 1; number <= lines.size(); number++) {
            if (lines.get(number - 1).kind() == Kind.TAX) {
                checkTax(source(number), lines.get(number - 1), rates);
            }
        }
    }

    /** @param rates the sum of the rates that are added to each line so far, by its number */
    private void checkTax(String at, OrderLine tax, Map<Integer, BigDecimal> rates) {
        boolean hasBase = false;
        for (int number : Objects.requireNonNull(tax.covers())) {
            OrderLine line = requireNoTaxLine(at + ".covers", number);
            if (rate(line).signum() > 0) {
                throw invalid(
                        at + ".covers",
                        number,
                        ("must not include line %s, whose price already includes tax at the rate %s. Leave the line"
                                        + " out, or set %s.taxRate to \"0\"")
                                .formatted(number, line.taxRate(), source(number)));
            }
            BigDecimal sum = rates.merge(number, rate(tax), BigDecimal::add);
            if (sum.compareTo(BigDecimal.ONE) >= 0) {
                throw invalid(
                        at + ".taxRate",
                        tax.taxRate(),
                        "must keep the sum of the rates on line %s below 1 but made it %s".formatted(number, sum));
            }
            hasBase |= line.amount().isPositive();
        }
        if (!hasBase && tax.amount().isPositive()) {
            throw badAmount(at + ".amount", tax.amount(), "must be zero, because the lines that it covers are free,");
        }
    }

    /** Returns a line that can be discounted or taxed. */
    private OrderLine requireNoTaxLine(String field, int number) {
        if (number < 1 || number > lines.size()) {
            throw invalid(
                    field,
                    number,
                    "must name a line from 1 to %s but had %s. The items come first, then the charges"
                            .formatted(lines.size(), number));
        }
        if (lines.get(number - 1).kind() == Kind.TAX) {
            throw invalid(field, number, "must not name line %s, which is a TAX line".formatted(number));
        }
        return lines.get(number - 1);
    }

    private void checkAmount(String field, Money amount) {
        if (amount.isNegative()) {
            throw badAmount(field, amount, "must not be negative");
        }
        if (!amount.getCurrencyUnit().equals(currency)) {
            throw invalid(
                    field + ".currency",
                    amount.getCurrencyUnit().getCode(),
                    "must be %s as in items[0] but was %s; all amounts of an order must have the same currency"
                            .formatted(currency, amount.getCurrencyUnit()));
        }
    }

    private static ProblemException badAmount(String field, Money amount, String rule) {
        return invalid(field + ".amount", amount.getAmount().toPlainString(), rule + " but was " + amount);
    }

    private static BigDecimal rate(OrderLine line) {
        return Objects.requireNonNullElse(line.taxRate(), ExactRate.ZERO).value();
    }

    /** Returns the part of the request from which a line comes. */
    private String source(int number) {
        return number <= goods ? "items[%s]".formatted(number - 1) : "charges[%s]".formatted(number - goods - 1);
    }
}
