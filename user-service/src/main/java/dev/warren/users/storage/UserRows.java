package dev.warren.users.storage;

import static dev.warren.messaging.database.Table.column;

import dev.warren.events.UserId;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Table;
import dev.warren.users.domain.Credit;
import dev.warren.users.domain.Profile;
import dev.warren.users.domain.User;
import java.sql.SQLException;
import java.util.function.Function;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/** Users as rows of {@code accounts}. */
final class UserRows {

    static final Table<User> TABLE = new Table<>(
            "accounts",
            UserRows::read,
            column("user_id", "uuid", it -> it.id().value()),
            column("name", "text", ofProfile(Profile::name)),
            column("email", "text", ofProfile(Profile::email)),
            column("currency", "text", it -> it.credit().currency().getCode()),
            column("limit_minor", "bigint", it -> it.credit().limitOrZero().getAmountMinorLong()),
            column("unlimited", "boolean", it -> it.credit().limit() == null),
            column("reserved_minor", "bigint", it -> it.credit().reserved().getAmountMinorLong()),
            column("sequence", "bigint", User::sequence));

    private UserRows() {}

    private static Function<User, String> ofProfile(Function<Profile, String> part) {
        return it -> it.profile() == null ? null : part.apply(it.profile());
    }

    static User read(Row row) throws SQLException {
        var currency = CurrencyUnit.of(row.text("currency"));
        String name = row.text("name");
        var limit = Money.ofMinor(currency, row.number("limit_minor"));
        // An instance of data format 13 sets a limit without clearing the flag.
        boolean isUnlimited = row.flag("unlimited") && limit.isZero();
        return new User(
                new UserId(row.id("user_id")),
                name == null ? null : new Profile(name, row.text("email")),
                new Credit(isUnlimited ? null : limit, Money.ofMinor(currency, row.number("reserved_minor"))),
                row.number("sequence"));
    }
}
