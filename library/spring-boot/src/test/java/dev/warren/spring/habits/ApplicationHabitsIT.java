package dev.warren.spring.habits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Event;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.DirectExchange;
import org.springframework.amqp.core.Queue;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ListFactoryBean;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionOperations;

/** Set-ups that an application had before it used Warren. */
@WithBrokerAndDatabase
@Tag("slow")
class ApplicationHabitsIT {
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @Event("habit.placed.v1")
    record Placed(String id) {}

    @EnableAutoConfiguration(
            exclude = {HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class})
    static class Stock {
        final List<String> handled = new CopyOnWriteArrayList<>();

        @Bean
        static WarrenCustomizer published() {
            return service -> service.publishes(Placed.class);
        }

        @WarrenListener
        public void on(Placed placed) {
            handled.add(placed.id());
        }
    }

    static class Topology {
        @Bean
        DirectExchange orders() {
            return new DirectExchange("orders");
        }

        @Bean
        Queue placed() {
            return new Queue("placed");
        }

        @Bean
        Binding binding(Queue placed, DirectExchange orders) {
            return BindingBuilder.bind(placed).to(orders).with("placed");
        }

        @Bean
        WarrenCustomizer routes() {
            return service -> service.publishes(
                            Placed.class, to -> to.exchange("orders").routingKey("placed"))
                    .consumes(Placed.class, from -> from.queue("placed"));
        }
    }

    static class Hidden implements Runnable {
        @WarrenListener(name = "hidden")
        public void on(Placed placed) {}

        @Override
        public void run() {}
    }

    static class DeclaredAsInterface {
        @Bean
        Runnable hidden() {
            return new Hidden();
        }
    }

    static class LazyFactory {
        @Bean
        @Lazy
        ListFactoryBean names() {
            var factory = new ListFactoryBean();
            factory.setSourceList(List.of("Ada"));
            return factory;
        }
    }

    static class Tenants {
        @Bean
        DataSource dataSource(
                @Value("${spring.datasource.url}") String url,
                @Value("${spring.datasource.username}") String user,
                @Value("${spring.datasource.password}") String password) {
            var routing = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return TENANT.get();
                }
            };
            var south = TestDatabase.fresh();
            routing.setTargetDataSources(
                    Map.of("south", new DriverManagerDataSource(south.jdbcUrl(), south.owner(), south.password())));
            routing.setDefaultTargetDataSource(new DriverManagerDataSource(url, user, password));
            return routing;
        }
    }

    private static ConfigurableApplicationContext start(
            TestDatabase database, TestVhost vhost, Class<?> beans, String... properties) throws InterruptedException {
        var common = Stream.of(
                "spring.application.name=stock",
                "spring.datasource.url=" + database.jdbcUrl(),
                "spring.datasource.username=" + database.owner(),
                "spring.datasource.password=" + database.password(),
                "spring.rabbitmq.addresses=" + vhost.amqpUri());
        var application = new SpringApplicationBuilder(Stock.class, beans)
                .web(WebApplicationType.NONE)
                .properties(Stream.concat(common, Stream.of(properties)).toArray(String[]::new))
                .run();
        application.getBean(WarrenTemplate.class).warren().awaitBroker(Await.LIMIT);
        return application;
    }

    private static void publish(ConfigurableApplicationContext application) {
        application
                .getBean(TransactionOperations.class)
                .executeWithoutResult(
                        status -> application.getBean(WarrenTemplate.class).publish(new Placed("a")));
    }

    private static void assertHandlesAnEvent(ConfigurableApplicationContext application) {
        publish(application);
        await().until(() -> application.getBean(Stock.class).handled.equals(List.of("a")));
    }

    @Test
    void queue_exchange_and_binding_beans_are_declared_also_with_lazy_initialization(
            TestDatabase database, TestVhost vhost) throws Exception {
        try (var application = start(database, vhost, Topology.class, "spring.main.lazy-initialization=true")) {
            assertHandlesAnEvent(application);
        }
    }

    @Test
    void with_lazy_initialization_the_migrations_run_first_and_a_hidden_listener_is_refused(
            TestDatabase database, TestVhost vhost) throws Exception {
        try (var application = start(
                database,
                vhost,
                DeclaredAsInterface.class,
                "spring.main.lazy-initialization=true",
                "spring.sql.init.mode=always",
                "spring.sql.init.schema-locations=classpath:habits/schema.sql")) {
            assertHandlesAnEvent(application);
            assertThat(application
                            .getBean(JdbcTemplate.class)
                            .queryForObject("select is_first from mine", Boolean.class))
                    .isTrue();

            assertThatThrownBy(() -> application.getBean("hidden"))
                    .hasStackTraceContaining("methods of the bean 'hidden' would never be called");
        }
    }

    @Test
    void a_lazy_factory_bean_can_be_created_after_the_start(TestDatabase database, TestVhost vhost) throws Exception {
        try (var application = start(database, vhost, LazyFactory.class)) {
            assertThat(application.getBean("names")).isEqualTo(List.of("Ada"));
        }
    }

    @Test
    void publishing_on_a_tenants_database_is_refused(TestDatabase database, TestVhost vhost) throws Exception {
        try (var application = start(database, vhost, Tenants.class)) {
            assertHandlesAnEvent(application);

            TENANT.set("south");
            assertThatThrownBy(() -> publish(application)).hasMessageContaining("routing DataSource");
        } finally {
            TENANT.remove();
        }
    }
}
