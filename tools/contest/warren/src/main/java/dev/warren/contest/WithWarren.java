package dev.warren.contest;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;

/** As Warren's documentation has it. */
final class WithWarren implements Contestant {

    @Event(Contestant.EVENT)
    record OrderPlaced(UUID order, String item) {}

    private final DataSource database;
    private final Warren warren;
    private final boolean polling;

    private WithWarren(DataSource database, ConnectionFactory broker) throws InterruptedException, SQLException {
        String name = String.valueOf(System.getenv("CONTEST_NAME"));
        polling = name.equals("warren-polling");
        this.database = database;
        this.warren = Warren.service("shop")
                .database(database)
                .broker(broker)
                .publishes(OrderPlaced.class)
                .set("messaging.topology.journal", !name.equals("warren-no-journal"))
                .start();
        if (name.equals("warren-full-outbox")) {
            fillOutbox();
        }
    }

    /** Ten million rows come and go, empty to spare the disk; 100,000 of full size stay, and are due tomorrow. */
    private void fillOutbox() throws SQLException {
        String insert = """
                insert into outbox select uuidv7(), '', '', '', convert_to(repeat('x', ?), 'UTF8'), at, at
                from generate_series(1, 100000), (select now() + ?::interval as at) as due""";
        for (int time = 0; time < 100; time++) {
            Sql.transact(database, transaction -> {
                Sql.update(transaction, insert, 0, "0");
                return Sql.update(transaction, "delete from outbox where claimed_at = now()");
            });
        }
        Sql.transact(database, transaction -> Sql.update(transaction, insert, 900, "1 day"));
    }

    public static void main(String[] arguments) throws Exception {
        Contestant.run(WithWarren::new);
    }

    @Override
    public void place(UUID order, String item) throws SQLException {
        Sql.Work<UUID> work = transaction -> {
            Contestant.insert(transaction, order);
            warren.publish(transaction, new OrderPlaced(order, item));
            return order;
        };
        if (polling) {
            Sql.transact(database, work);
        } else {
            warren.transact(work);
        }
    }

    @Override
    public void close() throws InterruptedException {
        warren.close();
    }
}
