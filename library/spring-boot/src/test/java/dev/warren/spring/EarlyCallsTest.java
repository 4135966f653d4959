package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.spring.contracts.Billing.InvoiceSent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

@Isolated
class EarlyCallsTest {
    private static final InvoiceSent INVOICE = new InvoiceSent("Ada");

    record BeforeTheLifecycle(@Lazy WarrenTemplate warren, TransactionTemplate transactions)
            implements SmartInitializingSingleton {
        @Override
        public void afterSingletonsInstantiated() {
            transactions.executeWithoutResult(status -> warren.publish(INVOICE));
        }
    }

    @Test
    void a_call_on_the_starting_thread_starts_warren() {
        onH2().withBean(BeforeTheLifecycle.class)
                .run(context -> assertThat(context.getBean(WarrenTester.class).published())
                        .containsExactly(INVOICE));
    }

    record AfterTheCommit(WarrenTemplate warren, TransactionTemplate transactions)
            implements SmartInitializingSingleton, TransactionSynchronization {
        @Override
        public void afterSingletonsInstantiated() {
            transactions.executeWithoutResult(
                    status -> TransactionSynchronizationManager.registerSynchronization(this));
        }

        @Override
        public void afterCommit() {
            warren.publish(INVOICE);
        }
    }

    @Test
    void a_call_after_the_commit_of_a_transaction_that_preceded_the_start_is_refused() {
        // The tester looks up the transactions early, and a real application has none.
        onH2().withInitializer(context -> context.addBeanFactoryPostProcessor(
                        beans -> beans.getBeanDefinition("warrenTester").setLazyInit(true)))
                .withBean(AfterTheCommit.class)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("already been committed"));
    }

    /** Publishes from an earlier phase than Warren's, as a listener container may. */
    static class Worker implements SmartLifecycle {
        final Thread thread;

        Worker(ApplicationEventPublisher events) {
            thread = Thread.ofPlatform().unstarted(() -> events.publishEvent(INVOICE));
        }

        @Override
        public void start() {
            thread.start();
            await().until(() -> thread.getState() != Thread.State.RUNNABLE);
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return thread.isAlive();
        }

        @Override
        public int getPhase() {
            return 0;
        }
    }

    @Test
    void a_call_on_another_thread_waits_for_the_start() {
        withoutDatabase().withBean(Worker.class).run(context -> {
            context.getBean(Worker.class).thread.join();
            assertThat(context.getBean(WarrenTester.class).published()).containsExactly(INVOICE);
        });
    }

    record Importer(ApplicationEventPublisher events) implements InitializingBean {
        @Override
        public void afterPropertiesSet() {
            events.publishEvent(INVOICE);
        }
    }

    record Initializer(WarrenTemplate warren) implements InitializingBean {
        @Override
        public void afterPropertiesSet() {
            warren.publish(INVOICE);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Initializer.class, Importer.class})
    void a_call_during_the_creation_of_a_bean_stops_the_start(Class<?> caller) {
        withoutDatabase()
                .withBean(caller)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("@PostConstruct"));
    }
}
