package dev.warren.spring.chained;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Event;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.sql.Connection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** With a backlog, a commit is sent together with the next message's inbox row. The application must not notice. */
@WithBrokerAndDatabase
@Tag("slow")
class ChainedCommitsIT {

    private static final int MESSAGES = 300;
    private static final AtomicInteger ON_SAME_CONNECTION = new AtomicInteger();

    @Event("till.sale.v1")
    record Sale(String id, int number) {}

    @SpringBootApplication
    @Import(Sales.class)
    static class Till {

        /** JPA is on this class path, and commits cannot be chained with its manager. */
        @Bean
        JdbcTransactionManager transactionManager(DataSource database) {
            return new JdbcTransactionManager(database);
        }
    }

    static class Sales {

        private final JdbcTemplate database;
        private final Set<Connection> borrowed = Collections.newSetFromMap(new IdentityHashMap<>());

        Sales(JdbcTemplate database) {
            this.database = database;
        }

        @WarrenListener(retries = 0)
        void record(Sale sale) {
            if (!borrowed.add(DataSourceUtils.getConnection(database.getDataSource()))) {
                ON_SAME_CONNECTION.incrementAndGet();
            }
            database.update("insert into sales values (?, 'listener')", sale.number());
            switch (sale.number() % 10) {
                case 3 -> TransactionSynchronizationManager.registerSynchronization(new Receipt(database, sale));
                // The rollback follows a callback, and would undo that if they shared a transaction.
                case 4 -> throw new IllegalStateException("the till is closed");
                case 7 -> database.update("insert into sales values (?, 'listener')", sale.number());
                default -> {}
            }
        }
    }

    record Receipt(JdbcTemplate database, Sale sale) implements TransactionSynchronization {

        @Override
        public void afterCommit() {
            database.update("insert into sales values (?, 'callback')", sale.number());
        }
    }

    @Test
    void each_message_has_its_own_transaction_and_callbacks(TestDatabase database, TestVhost vhost) throws Exception {
        try (var application = new SpringApplicationBuilder(Till.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=till",
                        "spring.datasource.url=" + database.jdbcUrl(),
                        "spring.datasource.username=" + database.owner(),
                        "spring.datasource.password=" + database.password(),
                        "spring.rabbitmq.addresses=" + vhost.amqpUri())
                .run()) {
            var jdbc = application.getBean(JdbcTemplate.class);
            // The constraint makes the commit itself fail.
            jdbc.execute("create table sales (number int, writer text, unique (number, writer) initially deferred)");
            var warren = application.getBean(WarrenTemplate.class);
            warren.warren().awaitBroker(Await.LIMIT);
            application
                    .getBean(TransactionOperations.class)
                    .executeWithoutResult(status ->
                            IntStream.range(0, MESSAGES).forEach(it -> warren.publish(new Sale("sale " + it, it))));

            String written = "select number from sales where writer = ? order by number";
            await().untilAsserted(() -> {
                assertThat(jdbc.queryForList("select id from dead_letters")).hasSize(MESSAGES / 5);
                assertThat(jdbc.queryForList(written, Integer.class, "listener"))
                        .isEqualTo(endingIn(Set.of(0, 1, 2, 3, 5, 6, 8, 9)));
                assertThat(jdbc.queryForList(written, Integer.class, "callback"))
                        .isEqualTo(endingIn(Set.of(3)));
            });
            assertThat(ON_SAME_CONNECTION)
                    .as("messages that followed a chained commit")
                    .hasPositiveValue();
        }
    }

    private static List<Integer> endingIn(Set<Integer> digits) {
        return IntStream.range(0, MESSAGES)
                .filter(it -> digits.contains(it % 10))
                .boxed()
                .toList();
    }
}
