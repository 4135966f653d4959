package dev.warren.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;

/** Runs Warren on the application's own database, transactions, broker and metrics. */
@AutoConfiguration
@ConditionalOnProperty(name = "warren.enabled", matchIfMissing = true)
@Import({BrokerConfiguration.class, HealthRegistrar.class, DomainEventsConfiguration.class, SagasConfiguration.class})
class WarrenAutoConfiguration {

    WarrenAutoConfiguration(Environment environment, ListableBeanFactory beans) {
        // The condition takes every value but "false" for true, so a typo would start Warren against a real broker.
        String enabled = environment.getProperty("warren.enabled", "true");
        if (!enabled.equalsIgnoreCase("true")) {
            throw new IllegalStateException("warren.enabled must be true or false but was \"%s\"".formatted(enabled));
        }
        if (has(beans, ReactiveTransactionManager.class)
                && !(has(beans, DataSource.class) && has(beans, PlatformTransactionManager.class))) {
            throw new IllegalStateException(
                    "Warren does not support R2DBC or other reactive transactions: it stores events"
                            + " in the application's JDBC transaction. Define a DataSource and a JdbcTransactionManager bean, and"
                            + " publish events in that manager's transactions");
        }
    }

    private static boolean has(ListableBeanFactory beans, Class<?> type) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type).length > 0;
    }

    /**
     * With lazy initialization, nothing else would run the application's migrations before Warren creates its tables. The
     * template itself cannot wait for them, because a migration may depend on a bean that uses it.
     */
    @Bean
    @Lazy(false)
    @DependsOnDatabaseInitialization
    DatabaseInitialized warrenDatabaseInitialized() {
        return new DatabaseInitialized();
    }

    static final class DatabaseInitialized {}

    @Bean
    DeclarableBeans warrenDeclarableBeans(ConfigurableListableBeanFactory beans) {
        return new DeclarableBeans(beans);
    }

    @Bean
    static LateListeners warrenLateListeners(ConfigurableListableBeanFactory beans) {
        return new LateListeners(beans);
    }

    @Bean
    static CalledTransactions warrenCalledTransactions(ListableBeanFactory beans) {
        return new CalledTransactions(beans);
    }

    /** Needs the transaction manager only at the start, because JPA's depends on entity listeners that may publish. */
    @Bean
    WarrenTemplate warrenTemplate(
            ConfigurableListableBeanFactory beans,
            Environment environment,
            DataSource database,
            ObjectProvider<PlatformTransactionManager> manager,
            BrokerConnection broker,
            ObjectProvider<MeterRegistry> meters,
            DomainEvents domainEvents,
            EarlyCalls earlyCalls) {
        var backend = new OutboxBackend(
                () -> new ApplicationTransactions(beans, database, manager.getObject()),
                (transactions, awaitStart) -> broker.applyTo(new Application(
                                        beans, environment, transactions.required())
                                .describe(
                                        "", awaitStart, new ListenerTransactions(beans, transactions, awaitStart)::of))
                        .database(database),
                () -> meters.getIfUnique(() -> Metrics.globalRegistry));
        return new WarrenTemplate(backend, domainEvents, earlyCalls);
    }
}
