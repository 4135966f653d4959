package dev.warren.spring;

import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

/** Small contexts with {@code warren.enabled=false} that publish the invoice events of the shared jar. */
public final class DisabledApplication {

    private DisabledApplication() {}

    @EnableTransactionManagement
    static class Transactions {}

    public static ApplicationContextRunner withoutEvents() {
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(WarrenAutoConfiguration.class, WarrenDisabledAutoConfiguration.class))
                .withPropertyValues("warren.enabled=false");
    }

    public static ApplicationContextRunner withoutDatabase() {
        return withoutEvents()
                .withPropertyValues("warren.event-packages=dev.warren.spring.contracts", "warren.publishes=invoice");
    }

    public static ApplicationContextRunner onH2() {
        var database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID());
        var manager = new JdbcTransactionManager(database);
        return withoutDatabase()
                .withUserConfiguration(Transactions.class)
                .withBean(DataSource.class, () -> database)
                .withBean(JdbcTransactionManager.class, () -> manager)
                .withBean(TransactionTemplate.class, () -> new TransactionTemplate(manager));
    }
}
