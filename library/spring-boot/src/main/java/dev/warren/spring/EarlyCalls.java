package dev.warren.spring;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Lets the application publish before the lifecycle reaches Warren's phase, for example from a listener container of an
 * earlier phase. It is a post-processor so that the thread that refreshes the context creates it. Thread-safe.
 */
final class EarlyCalls implements BeanPostProcessor, ApplicationListener<ContextRefreshedEvent>, AutoCloseable {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    final CompletedTransactions completed = new CompletedTransactions();
    private final ConfigurableListableBeanFactory beans;
    private final Thread refreshing = Thread.currentThread();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean hasBegun;
    private volatile boolean isOverdue;
    private volatile @Nullable WarrenTemplate startedEarly;

    EarlyCalls(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** A transaction that begins before Warren's start may publish too, so its end must be known. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ConfigurableTransactionManager manager && bean instanceof PlatformTransactionManager) {
            completed.observe(manager);
        }
        return bean;
    }

    /** Runs Warren's start, and then releases the waiting callers. */
    void start(Runnable start) {
        hasBegun = true;
        isOverdue = false;
        try {
            start.run();
        } finally {
            ended.countDown();
        }
    }

    /**
     * Waits for the start, or runs it if the caller's thread would have to. Returns without a start after a minute, or
     * if that thread is creating a bean, which Warren may need. The backend then refuses the call.
     */
    void awaitStart() {
        if (ended.getCount() == 0) {
            return;
        }
        if (!Thread.currentThread().equals(refreshing)) {
            try {
                // The starting thread may be waiting for this one, and each further call would add a minute.
                if (!isOverdue && !ended.await(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                    isOverdue = !hasBegun;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        } else if (!hasBegun && areBeansInitialized()) {
            var template = beans.getBean(WarrenTemplate.class);
            startedEarly = template;
            beans.getBeanProvider(DeclarableBeans.class).stream()
                    .filter(it -> !it.isRunning())
                    .forEach(DeclarableBeans::start);
            outsideTransaction().executeWithoutResult(status -> template.start());
        }
    }

    /** Returns whether no start will follow, because a test has replaced the template with a mock. */
    boolean endedWithoutStart() {
        return ended.getCount() == 0 && !hasBegun;
    }

    private boolean areBeansInitialized() {
        return beans.isConfigurationFrozen()
                && Stream.of(beans.getBeanDefinitionNames()).noneMatch(beans::isCurrentlyInCreation);
    }

    /** The start probes the transaction managers, and the caller's transaction would falsify the result. */
    private TransactionOperations outsideTransaction() {
        var manager = beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
        if (manager == null) {
            return TransactionOperations.withoutTransaction();
        }
        var suspending = new TransactionTemplate(manager);
        suspending.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
        return suspending;
    }

    /** No start will follow if a test has replaced the template with a mock. */
    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext().getAutowireCapableBeanFactory().equals(beans)) {
            ended.countDown();
        }
    }

    /** Spring stops nothing if the refresh fails before the lifecycle has begun. */
    @Override
    public void close() {
        ended.countDown();
        WarrenTemplate template = startedEarly;
        if (template != null) {
            template.stop();
        }
    }
}
