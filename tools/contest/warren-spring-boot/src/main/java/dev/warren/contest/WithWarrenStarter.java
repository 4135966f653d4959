package dev.warren.contest;

import dev.warren.contest.WarrenStarterConsumer.OrderPlaced;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenTemplate;
import java.util.UUID;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Publishes with Warren's Spring Boot starter. It scans no components, because those in this package are the consumer's. */
@EnableAutoConfiguration
class WithWarrenStarter implements Contestant {

    private final JdbcTemplate database;
    private final WarrenTemplate warren;
    private final ConfigurableApplicationContext application;

    WithWarrenStarter(JdbcTemplate database, WarrenTemplate warren, ConfigurableApplicationContext application) {
        this.database = database;
        this.warren = warren;
        this.application = application;
    }

    public static void main(String[] arguments) throws Exception {
        Contestant.run((database, broker) -> new SpringApplicationBuilder(WithWarrenStarter.class)
                .profiles("publishing")
                .run()
                .getBean(Contestant.class));
    }

    /** A scan would also find the consumer's ordered event, which has the same name. */
    @Bean
    static WarrenCustomizer events() {
        return service -> service.publishes(OrderPlaced.class);
    }

    @Override
    @Transactional
    public void place(UUID order, String item) {
        database.update("insert into orders (id) values (?)", order);
        warren.publish(new OrderPlaced(order, item));
    }

    @Override
    public void close() {
        application.close();
    }
}
