package dev.warren.orders.storage;

import dev.warren.edge.paging.Page;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.OrderTaxes;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.TaxAmount;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Purchase;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.joda.money.Money;

/** Replies to {@code order.taxes.v1}. Blocks on the database. Thread-safe. */
@Singleton
public final class TaxAnswers {

    /** About 1 MB of JSON. An order with 100 rates and 50 returns has half as many, and a usual order has six. */
    private static final int MOST_AMOUNTS = 22_000;

    private final Orders orders;

    TaxAnswers(Orders orders) {
        this.orders = orders;
    }

    /**
     * Reads page by page, so that only a few large orders are in the heap at once.
     *
     * @throws RequestException {@code BAD_REQUEST} if the reply would be too large
     */
    public OrderTaxes.Found of(OrderTaxes question) throws SQLException {
        var asked = OrderFilter.ALL.among(Condition.of("id = any(?)", Sql.ids(question.orderIds())));
        var answers = new ArrayList<OfOrder>();
        Optional<UUID> below = Optional.empty();
        int amounts = 0;
        while (true) {
            Page<Order> page = orders.page(asked, below, OrderTaxes.MOST_ORDERS);
            for (Order order : page.items()) {
                if (amounts > MOST_AMOUNTS) {
                    throw new RequestException(
                            Reason.BAD_REQUEST,
                            "the reply for %s orders would have more than %s amounts. Ask for fewer orders"
                                    .formatted(question.orderIds().size(), MOST_AMOUNTS));
                }
                OfOrder answer = ofOrder(order);
                answers.add(answer);
                amounts +=
                        (answer.taxes().size() + 1) * (3 + 2 * answer.returns().size());
            }
            if (page.nextCursor() == null) {
                return new OrderTaxes.Found(answers);
            }
            below = Optional.of(page.items().getLast().id().value());
        }
    }

    static OfOrder ofOrder(Order order) {
        Purchase purchase = order.purchase();
        return new OfOrder(
                purchase.id().value(),
                purchase.reference(),
                purchase.placed().deliveryCountry(),
                OrderLines.taxes(purchase.lines()),
                ofReturns(order.history().returns(), purchase.lines()));
    }

    /** Like its refund, the tax of a return is what it adds to the earlier returns, so that the parts add up exactly. */
    private static List<OfReturn> ofReturns(List<History.Return> returns, List<OrderLine> lines) {
        var answers = new ArrayList<OfReturn>();
        int[] units = new int[lines.size()];
        for (History.Return returned : returns) {
            List<TaxAmount> before = OrderLines.taxes(lines, line -> units[line - 1]);
            returned.items().forEach(it -> units[it.line() - 1] += it.quantity());
            List<TaxAmount> after = OrderLines.taxes(lines, line -> units[line - 1]);

            var gross = new ArrayList<>(growth(before, after, TaxAmount::gross));
            Money worth = Money.total(
                    returned.items().stream().map(ReturnedUnits::amount).toList());
            gross.add(worth.minus(gross));
            answers.add(new OfReturn(returned.number(), gross, growth(before, after, TaxAmount::tax)));
        }
        return answers;
    }

    private static List<Money> growth(List<TaxAmount> before, List<TaxAmount> after, Function<TaxAmount, Money> part) {
        return IntStream.range(0, after.size())
                .mapToObj(row -> part.apply(after.get(row)).minus(part.apply(before.get(row))))
                .toList();
    }
}
