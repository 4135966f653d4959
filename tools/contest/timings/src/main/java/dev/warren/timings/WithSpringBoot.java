package dev.warren.timings;

import dev.warren.saga.SagaDefinition;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import dev.warren.timings.Workload.Done;
import dev.warren.timings.Workload.Order;
import dev.warren.timings.Workload.Placed;
import dev.warren.timings.Workload.Reserve;
import dev.warren.timings.Workload.Ship;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The service on the Spring Boot starter. */
@EnableAutoConfiguration
class WithSpringBoot implements Workload.Service {

    private final JdbcTemplate database;
    private final WarrenTemplate warren;

    WithSpringBoot(JdbcTemplate database, WarrenTemplate warren) {
        this.database = database;
        this.warren = warren;
    }

    public static void main(String[] arguments) {
        Workload.run(() -> {
            var application = new SpringApplicationBuilder(WithSpringBoot.class)
                    .properties(Map.of(
                            "spring.application.name",
                            "shop",
                            "spring.datasource.url",
                            Workload.DATABASE,
                            "spring.rabbitmq.addresses",
                            Workload.BROKER,
                            "warren.publishes",
                            "shop"))
                    .run();
            application.getBean(WarrenTemplate.class).warren().awaitBroker(Duration.ofMinutes(1));
            return application.getBean(Workload.Service.class);
        });
    }

    @Bean
    static SagaDefinition<Order> checkout() {
        return Workload.CHECKOUT;
    }

    @Override
    @Transactional
    public void publish(UUID order, Object event) {
        database.update(Workload.INSERT, order, "published");
        warren.publish(event);
    }

    @Override
    @Transactional
    public void startSaga(Order order) {
        database.update(Workload.INSERT, order.id(), "started");
        warren.startSaga(Workload.CHECKOUT, order);
    }

    @WarrenListener
    public void reserve(Reserve command) {
        warren.publish(new Done(command.order()));
    }

    @WarrenListener
    public void ship(Ship command) {
        warren.publish(new Done(command.order()));
    }

    @WarrenListener
    public void handle(Placed event) {
        database.update(Workload.INSERT, event.order(), "handled");
        Workload.HANDLED.release();
    }
}
