package dev.warren.users.storage;

import static dev.warren.messaging.database.Table.column;

import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Table;
import dev.warren.messaging.database.Table.Column;
import dev.warren.users.domain.Answer;
import dev.warren.users.domain.Reservation;
import dev.warren.users.domain.Reservation.Paid;
import dev.warren.users.domain.Reservation.Refused;
import dev.warren.users.domain.Reservation.Released;
import dev.warren.users.domain.Reservation.Reserved;
import dev.warren.users.domain.Reservation.Tombstone;
import dev.warren.users.domain.Reservation.Waived;
import java.sql.SQLException;
import java.util.function.Function;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/** Reservations as rows of {@code reservations}. */
final class ReservationRows {

    private enum Status {
        RESERVED,
        WAIVED,
        REFUSED,
        RELEASED,
        TOMBSTONE
    }

    static final Table<Reservation> TABLE = new Table<>(
            "reservations",
            ReservationRows::read,
            column("order_id", "uuid", it -> it.orderId().value()),
            column("user_id", "uuid", it -> it.userId().value()),
            column("status", "text", ReservationRows::status),
            column("paid", "boolean", it -> it instanceof Paid),
            ofMoney("currency", "text", it -> it.getCurrencyUnit().getCode()),
            ofMoney("amount_minor", "bigint", Money::getAmountMinorLong),
            column("reason", "text", it -> it instanceof Refused refused ? refused.reason() : null),
            column("sequence", "bigint", it -> it.answer().sequence()),
            column("said_at", "timestamptz", it -> it.answer().at()));

    /** The condition for a user's newest reservations. An order that was just placed is among them. */
    static final String NEWEST_OF_USER = "user_id = ? order by order_id desc limit 100";

    private ReservationRows() {}

    static Reservation read(Row row) throws SQLException {
        var order = new OrderId(row.id("order_id"));
        var user = new UserId(row.id("user_id"));
        var saidAt = row.time("said_at");
        var answer = new Answer(row.number("sequence"), saidAt);
        return switch (Status.valueOf(row.text("status"))) {
            case RESERVED -> new Reserved(order, user, money(row), answer);
            case WAIVED ->
                row.flag("paid")
                        ? new Paid(order, user, money(row), answer)
                        : new Waived(order, user, money(row), answer);
            case REFUSED -> new Refused(order, user, CreditRefusal.valueOf(row.text("reason")), answer);
            case RELEASED -> new Released(order, user, money(row), answer);
            case TOMBSTONE -> new Tombstone(order, user, money(row).getCurrencyUnit(), answer);
        };
    }

    private static Money money(Row row) throws SQLException {
        return Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("amount_minor"));
    }

    private static Status status(Reservation reservation) {
        return switch (reservation) {
            case Reserved it -> Status.RESERVED;
            case Waived it -> Status.WAIVED;
            case Paid it -> Status.WAIVED;
            case Refused it -> Status.REFUSED;
            case Released it -> Status.RELEASED;
            case Tombstone it -> Status.TOMBSTONE;
        };
    }

    private static Column<Reservation> ofMoney(String name, String type, Function<Money, ?> value) {
        return column(name, type, it -> it instanceof Refused ? null : value.apply(money(it)));
    }

    private static Money money(Reservation reservation) {
        return switch (reservation) {
            case Reserved it -> it.amount();
            case Waived it -> it.amount();
            case Paid it -> it.amount();
            case Released it -> it.amount();
            case Tombstone it -> Money.zero(it.currency());
            case Refused it ->
                throw new IllegalArgumentException(
                        "Internal error: cannot read the amount of a credit reservation that was refused");
        };
    }
}
