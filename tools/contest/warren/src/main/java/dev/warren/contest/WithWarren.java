package dev.warren.contest;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Event;
import dev.warren.Warren;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;

/** As Warren's documentation has it. */
final class WithWarren implements Contestant {

    @Event(Contestant.EVENT)
    record OrderPlaced(UUID order, String item) {}

    private final DataSource database;
    private final Warren warren;

    private WithWarren(DataSource database, ConnectionFactory broker) throws InterruptedException {
        this.database = database;
        this.warren = Warren.service("shop")
                .database(database)
                .broker(broker)
                .publishes(OrderPlaced.class)
                .start();
    }

    public static void main(String[] arguments) throws Exception {
        Contestant.run(WithWarren::new);
    }

    @Override
    public void place(UUID order, String item) throws SQLException {
        try (var transaction = database.getConnection()) {
            transaction.setAutoCommit(false);
            Contestant.insert(transaction, order);
            warren.publish(transaction, new OrderPlaced(order, item));
            transaction.commit();
        }
    }

    @Override
    public void close() throws InterruptedException {
        warren.close();
    }
}
