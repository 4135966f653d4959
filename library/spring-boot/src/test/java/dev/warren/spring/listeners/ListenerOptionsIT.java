package dev.warren.spring.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Event;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@WithBrokerAndDatabase
@Tag("slow")
class ListenerOptionsIT {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    @Event("club.joined.v1")
    record Joined(String member) {}

    @SpringBootApplication
    @Import(Members.class)
    static class Club {

        @Bean
        PublishInterceptor source() {
            return (event, headers) -> headers.put("source", "web");
        }

        @Bean
        ConsumeInterceptor tenant() {
            return (message, next) -> {
                TENANT.set(message.headers().get("tenant") + " from "
                        + message.headers().get("source"));
                next.proceed();
            };
        }
    }

    @Component("members")
    static class Members {

        private final JdbcTemplate database;
        private final CyclicBarrier together = new CyclicBarrier(2);

        Members(JdbcTemplate database) {
            this.database = database;
        }

        @WarrenListener(batchSize = 10)
        void greet(Joined joined) {
            CALLS.add("greet " + joined.member() + " of " + TENANT.get());
        }

        @WarrenListener(retries = 2, retryDelay = "${club.delay}", maxRetryDelay = "20ms")
        void count(Joined joined) {
            database.update("delete from no_such_table");
        }

        @WarrenListener(
                name = "mail",
                concurrency = 2,
                transactional = false,
                timeout = "5m",
                rateLimit = "${club.rate}",
                circuitBreaker = true,
                noRetryFor = IOException.class)
        void mail(Joined joined, MessageMetadata message) throws Exception {
            together.await();
            CALLS.add("mail at attempt %s in a transaction: %s"
                    .formatted(message.attempt(), TransactionSynchronizationManager.isActualTransactionActive()));
            throw new IOException("no such mailbox");
        }
    }

    @Test
    void each_listener_of_an_event_runs_with_its_own_options(TestDatabase database, TestVhost vhost) throws Exception {
        try (var application = new SpringApplicationBuilder(Club.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=club",
                        "club.delay=5ms",
                        "club.rate=20/1s",
                        "spring.datasource.url=" + database.jdbcUrl(),
                        "spring.datasource.username=" + database.owner(),
                        "spring.datasource.password=" + database.password(),
                        "spring.rabbitmq.addresses=" + vhost.amqpUri())
                .run()) {
            var warren = application.getBean(WarrenTemplate.class);
            warren.warren().awaitBroker(Await.LIMIT);
            assertThat(warren.warren().health())
                    .containsEntry("rateLimits", Map.of("handler mail", "20 per 1s in each instance"))
                    .containsEntry("circuitBreakers", Map.of("handler mail", "closed"));

            application.getBean(TransactionOperations.class).executeWithoutResult(status -> {
                warren.publish(new Joined("1"), Map.of("tenant", "north"));
                warren.publish(new Joined("2"), Map.of("tenant", "south"));
            });

            await().untilAsserted(() -> assertThat(warren.deadLetters().list(Filter.PARKED, Optional.empty(), 10))
                    .extracting(it -> it.handler() + " " + it.attempts())
                    .containsExactlyInAnyOrder(
                            "club/mail 1",
                            "club/mail 1",
                            "club/members.count.club.joined.v1 3",
                            "club/members.count.club.joined.v1 3"));
            await().untilAsserted(() -> assertThat(CALLS)
                    .containsExactlyInAnyOrder(
                            "greet 1 of north from web",
                            "greet 2 of south from web",
                            "mail at attempt 1 in a transaction: false",
                            "mail at attempt 1 in a transaction: false"));
        }
    }
}
