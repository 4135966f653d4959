package dev.warren.timings;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import dev.warren.timings.Workload.Done;
import dev.warren.timings.Workload.Noted;
import dev.warren.timings.Workload.Order;
import dev.warren.timings.Workload.Placed;
import dev.warren.timings.Workload.Reserve;
import dev.warren.timings.Workload.Ship;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

/** The service without a framework. */
record WithPlainJava(Warren warren) implements Workload.Service {

    public static void main(String[] arguments) {
        Workload.run(() -> {
            var database = new HikariDataSource();
            database.setJdbcUrl(Workload.DATABASE);
            Warren warren = Warren.service("shop")
                    .database(database)
                    .broker(Workload.BROKER)
                    .saga(Workload.CHECKOUT)
                    .publishes(Noted.class, Done.class)
                    .on(Reserve.class, (command, transaction) -> transaction.publish(new Done(command.order())))
                    .on(Ship.class, (command, transaction) -> transaction.publish(new Done(command.order())))
                    .on(Placed.class, (event, transaction) -> {
                        Sql.update(transaction.connection(), Workload.INSERT, event.order(), "handled");
                        Workload.HANDLED.release();
                    })
                    .start();
            warren.awaitBroker(Duration.ofMinutes(1));
            return new WithPlainJava(warren);
        });
    }

    @Override
    public void publish(UUID order, Object event) throws SQLException {
        warren.transact(connection -> {
            Sql.update(connection, Workload.INSERT, order, "published");
            warren.publish(connection, event);
            return order;
        });
    }

    @Override
    public void startSaga(Order order) throws SQLException {
        warren.transact(connection -> {
            Sql.update(connection, Workload.INSERT, order.id(), "started");
            return warren.startSaga(connection, Workload.CHECKOUT, order);
        });
    }
}
