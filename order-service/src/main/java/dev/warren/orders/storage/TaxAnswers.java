package dev.warren.orders.storage;

import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.OrderTaxes;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.TaxAmount;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Purchase;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.sql.DataSource;
import org.joda.money.Money;

/** Replies to {@code order.taxes.v1}. Blocks on the database. Thread-safe. */
@Singleton
public final class TaxAnswers {

    private final DataSource database;

    TaxAnswers(DataSource database) {
        this.database = database;
    }

    public OrderTaxes.Found of(OrderTaxes question) throws SQLException {
        List<Order> orders = OrderRows.TABLE.select(database, "id = any(?)", Sql.ids(question.orderIds()));
        return new OrderTaxes.Found(orders.stream().map(TaxAnswers::ofOrder).toList());
    }

    private static OfOrder ofOrder(Order order) {
        Purchase purchase = order.purchase();
        List<OrderLine> lines = purchase.lines();
        List<TaxAmount> taxes = OrderLines.taxes(lines);
        return new OfOrder(
                purchase.id().value(),
                purchase.reference(),
                purchase.placed().deliveryCountry(),
                taxes,
                order.history().returns().stream()
                        .map(it -> ofReturn(it, lines, taxes.size()))
                        .toList());
    }

    private static OfReturn ofReturn(History.Return returned, List<OrderLine> lines, int taxRows) {
        var gross = new ArrayList<>(
                Collections.nCopies(taxRows + 1, Money.zero(returned.refund().getCurrencyUnit())));
        for (ReturnedUnits units : returned.items()) {
            int row = OrderLines.taxRow(lines, units.line());
            gross.set(row, gross.get(row).plus(units.amount()));
        }
        return new OfReturn(returned.number(), gross);
    }
}
