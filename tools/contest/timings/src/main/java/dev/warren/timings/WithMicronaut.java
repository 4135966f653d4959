package dev.warren.timings;

import dev.warren.WarrenBuilder;
import dev.warren.messaging.database.Sql;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import dev.warren.micronaut.WarrenTemplate;
import dev.warren.timings.Workload.Done;
import dev.warren.timings.Workload.Noted;
import dev.warren.timings.Workload.Order;
import dev.warren.timings.Workload.Placed;
import dev.warren.timings.Workload.Reserve;
import dev.warren.timings.Workload.Ship;
import io.micronaut.context.ApplicationContext;
import io.micronaut.transaction.annotation.Transactional;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

/** The service on the Micronaut starter. */
@Singleton
class WithMicronaut implements Workload.Service, WarrenCustomizer {

    private final Connection transaction;
    private final WarrenTemplate warren;

    WithMicronaut(Connection transaction, WarrenTemplate warren) {
        this.transaction = transaction;
        this.warren = warren;
    }

    public static void main(String[] arguments) {
        Workload.run(() -> {
            var application = ApplicationContext.run(Map.of(
                    "micronaut.application.name", "shop",
                    "datasources.default.url", Workload.DATABASE,
                    "rabbitmq.uri", Workload.BROKER));
            application.getBean(WarrenTemplate.class).warren().awaitBroker(Duration.ofMinutes(1));
            return application.getBean(Workload.Service.class);
        });
    }

    @Override
    public void customize(WarrenBuilder service) {
        service.saga(Workload.CHECKOUT).publishes(Noted.class, Done.class);
    }

    @Override
    @Transactional
    public void publish(UUID order, Object event) throws SQLException {
        Sql.update(transaction, Workload.INSERT, order, "published");
        warren.publish(event);
    }

    @Override
    @Transactional
    public void startSaga(Order order) throws SQLException {
        Sql.update(transaction, Workload.INSERT, order.id(), "started");
        warren.startSaga(Workload.CHECKOUT, order);
    }

    @WarrenListener
    void reserve(Reserve command) {
        warren.publish(new Done(command.order()));
    }

    @WarrenListener
    void ship(Ship command) {
        warren.publish(new Done(command.order()));
    }

    @WarrenListener
    void handle(Placed event) throws SQLException {
        Sql.update(transaction, Workload.INSERT, event.order(), "handled");
        Workload.HANDLED.release();
    }
}
