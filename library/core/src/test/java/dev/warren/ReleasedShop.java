package dev.warren;

import static org.awaitility.Awaitility.await;

import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * The plain Java example with an ordered event and a reminder. Its {@code main} runs on the released library, so this
 * class uses only what that had.
 */
final class ReleasedShop {

    @Event(value = "shop.order-placed.v1", ordered = true)
    record OrderPlaced(String customer, String item) {}

    @Event("shop.reminder.v1")
    record Reminder(String text) {}

    private ReleasedShop() {}

    static WarrenBuilder shop(DataSource database, String broker) throws ReflectiveOperationException {
        var builder = Warren.service("shop")
                .database(database)
                .broker(broker)
                .publishes(OrderPlaced.class, Reminder.class)
                .on(OrderPlaced.class, (placed, handling) -> {
                    String sql = "insert into parcels (item) select item from shelf where item = ?";
                    if (Sql.update(handling.connection(), sql, placed.item()) == 0) {
                        throw new IllegalStateException("no " + placed.item() + " on the shelf");
                    }
                })
                .on(
                        Reminder.class,
                        (reminder, handling) ->
                                Sql.update(handling.connection(), "insert into reminders values (?)", reminder.text()))
                .retries(OrderPlaced.class, Retries.NONE);
        UnaryOperator<Instant> next = now -> now.truncatedTo(ChronoUnit.DAYS).plus(400, ChronoUnit.DAYS);
        Function<Instant, Reminder> event = at -> new Reminder("recurring");
        try {
            return builder.recurring(next, event);
        } catch (NoSuchMethodError olderRelease) {
            return (WarrenBuilder) WarrenBuilder.class
                    .getMethod("repeats", UnaryOperator.class, Function.class)
                    .invoke(builder, next, event);
        }
    }

    /** Leaves a handled event, a dead letter, an event held behind it, a delayed event and a recurring one. */
    public static void main(String[] arguments) throws Exception {
        var database = new PGSimpleDataSource();
        database.setUrl(arguments[0]);
        database.setUser(arguments[1]);
        database.setPassword(arguments[2]);
        try (var warren = shop(database, arguments[3]).start()) {
            Sql.transact(database, transaction -> {
                for (String item : List.of("pen", "book", "ink")) {
                    warren.publish(transaction, new OrderPlaced("customer 1", item));
                }
                return warren.publishAt(Instant.now().plus(1, ChronoUnit.DAYS), transaction, new Reminder("delayed"));
            });
            // DeadLetters is a class in the released jars, so code that is compiled against today's cannot call it.
            await().until(() ->
                    Sql.select(database, "select 1 from dead_letters", row -> 1).size() == 1
                            && warren.heldEvents().awaited(1).size() == 1);
        }
    }
}
