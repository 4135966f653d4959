package dev.warren.spring.modulith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Event;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.annotation.Exchange;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.QueueBinding;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** The release in which an application has both: what Spring Modulith's registry still holds is finished, what is new goes through Warren. */
@WithBrokerAndDatabase
@Tag("slow")
class MovingInIT {

    @Event("order.placed.v1")
    public record OrderPlaced(String item) {}

    @SpringBootApplication
    @Import(Packing.class)
    static class Shop {}

    @Component
    static class Packing {

        static final CountDownLatch FAILED = new CountDownLatch(1);
        static final CompletableFuture<String> OVERHEARD = new CompletableFuture<>();

        @Autowired
        JdbcTemplate tables;

        @ApplicationModuleListener
        public void on(OrderPlaced placed) {
            if (FAILED.getCount() > 0) {
                FAILED.countDown();
                throw new IllegalStateException("the older release leaves it unfinished");
            }
            pack(placed);
        }

        @WarrenListener
        public void pack(OrderPlaced placed) {
            tables.update("insert into parcels values (?)", placed.item());
        }

        @RabbitListener(
                bindings =
                        @QueueBinding(
                                value = @Queue("audit"),
                                exchange = @Exchange(name = "order.events", type = "topic"),
                                key = "#"))
        public void overhear(Message message) {
            OVERHEARD.complete(new String(message.getBody(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void each_order_is_packed_once_whichever_way_it_was_published(TestDatabase database, TestVhost vhost)
            throws Exception {
        try (var shop = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=shop",
                        "warren.domain-events=never",
                        "spring.autoconfigure.exclude=org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.datasource.url=" + database.jdbcUrl(),
                        "spring.datasource.username=" + database.owner(),
                        "spring.datasource.password=" + database.password(),
                        "spring.rabbitmq.addresses=" + vhost.amqpUri())
                .run()) {
            var tables = shop.getBean(JdbcTemplate.class);
            var transactions = shop.getBean(TransactionTemplate.class);
            String unfinished = "select status from event_publication where completion_date is null";
            tables.execute("create table parcels (item text)");
            transactions.executeWithoutResult(it -> shop.publishEvent(new OrderPlaced("before")));
            await().until(() -> tables.queryForList(unfinished, String.class), List.of("FAILED")::equals);

            transactions.executeWithoutResult(
                    it -> shop.getBean(WarrenTemplate.class).publish(new OrderPlaced("after")));
            shop.getBean(IncompleteEventPublications.class).resubmitIncompletePublications(any -> true);

            await().until(() -> tables.queryForList(unfinished).isEmpty());
            await().untilAsserted(() -> assertThat(tables.queryForList("select * from parcels", String.class))
                    .containsExactlyInAnyOrder("before", "after"));
            assertThat(Packing.OVERHEARD.get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .isEqualTo("{\"item\":\"after\"}");
        }
    }
}
