package dev.warren.spring.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Event;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A shop that keeps its orders with JPA and its parcels with JDBC, and packs each order. */
class ShopIT {

    @Event("order.placed.v1")
    record OrderPlaced(UUID order, String item) {}

    @Entity(name = "orders")
    static class Order {
        @Id
        UUID id;

        boolean packed;
    }

    @Entity(name = "parcels")
    static class Parcel {
        @Id
        String item;
    }

    @SpringBootApplication
    @Import({Orders.class, Packing.class})
    static class Shop {}

    @Component
    static class Orders {

        private final EntityManager orders;
        private final WarrenTemplate warren;

        Orders(EntityManager orders, WarrenTemplate warren) {
            this.orders = orders;
            this.warren = warren;
        }

        @Transactional
        public UUID place(String item) {
            var order = new Order();
            order.id = UUID.randomUUID();
            orders.persist(order);
            warren.publish(new OrderPlaced(order.id, item));
            if (item.isEmpty()) {
                throw new IllegalArgumentException("an order of nothing");
            }
            return order.id;
        }
    }

    @Component
    static class Packing {

        private final EntityManager orders;
        private final JdbcTemplate parcels;

        Packing(EntityManager orders, JdbcTemplate parcels) {
            this.orders = orders;
            this.parcels = parcels;
        }

        @WarrenListener
        void pack(OrderPlaced placed) {
            orders.find(Order.class, placed.order()).packed = true;
            orders.flush();
            parcels.update("insert into parcels (item) values (?)", placed.item());
        }
    }

    private static final TestVhost VHOST = TestBroker.freshVhost();

    private static ConfigurableApplicationContext application;
    private static Orders orders;
    private static WarrenTemplate warren;
    private static JdbcTemplate tables;

    @BeforeAll
    static void start() {
        var database = TestDatabase.fresh();
        application = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=shop",
                        "spring.datasource.url=" + database.jdbcUrl(),
                        "spring.datasource.username=" + database.owner(),
                        "spring.datasource.password=" + database.password(),
                        "spring.jpa.hibernate.ddl-auto=create",
                        "spring.rabbitmq.host=" + VHOST.host(),
                        "spring.rabbitmq.port=" + VHOST.port(),
                        "spring.rabbitmq.virtual-host=" + VHOST.name(),
                        "spring.rabbitmq.username=" + VHOST.user(),
                        "spring.rabbitmq.password=" + VHOST.password())
                .run();
        orders = application.getBean(Orders.class);
        warren = application.getBean(WarrenTemplate.class);
        tables = application.getBean(JdbcTemplate.class);
    }

    @AfterAll
    static void stop() {
        application.close();
        VHOST.close();
    }

    @Test
    void an_order_is_packed_if_it_is_committed_and_only_then() {
        assertThatThrownBy(() -> orders.place("")).hasMessage("an order of nothing");
        UUID order = orders.place("book");

        await().until(() -> isPacked(order));
        assertThat(tables.queryForList("select item from parcels where item in ('', 'book')", String.class))
                .containsExactly("book");
        var health = application.getBean("warrenHealthIndicator", HealthIndicator.class);
        assertThat(health.health().getStatus()).isEqualTo(Status.UP);
        var liveness = application.getBean("warrenLivenessHealthIndicator", HealthIndicator.class);
        assertThat(liveness.health().getStatus()).isEqualTo(Status.UP);
    }

    @Test
    void what_a_listener_could_not_finish_leaves_no_trace_until_it_is_sent_back() throws Exception {
        tables.update("insert into parcels (item) values ('pen')");
        UUID order = orders.place("pen");

        await().until(() -> warren.deadLetters().parked() == 1);
        assertThat(isPacked(order)).isFalse();
        var letter =
                warren.deadLetters().list(Filter.PARKED, Optional.empty(), 10).getFirst();
        assertThat(letter.reason()).contains("parcels_pkey");

        assertThat(warren.deadLetters().forecast(Filter.PARKED).handled()).isZero();
        tables.update("delete from parcels where item = 'pen'");
        assertThat(warren.deadLetters().forecast(Filter.PARKED)).hasToString("1 of 1 would be handled");
        assertThat(isPacked(order)).isFalse();

        warren.deadLetters().redrive(letter.id(), false, "somebody");
        await().until(() -> isPacked(order));
    }

    @Test
    void an_event_without_a_transaction_is_refused() {
        assertThatThrownBy(() -> warren.publish(new OrderPlaced(UUID.randomUUID(), "book")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("@Transactional");
    }

    private static boolean isPacked(UUID order) {
        return Boolean.TRUE.equals(
                tables.queryForObject("select packed from orders where id = ?", Boolean.class, order));
    }
}
