package dev.warren.spring;

import dev.warren.internal.amqp.QueueRefusals;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.AmqpConnectException;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Declarable;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Has the application's {@code Queue}, {@code Exchange} and {@code Binding} beans declared. Spring AMQP does that whenever
 * it connects, which it never does once Warren has replaced its templates and listeners. Thread-safe.
 */
final class DeclarableBeans implements SmartLifecycle, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DeclarableBeans.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    final RefusedQueueBeans refused;
    private final ConfigurableListableBeanFactory beans;
    private volatile @Nullable CompletableFuture<Boolean> stopped;

    DeclarableBeans(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        refused = new RefusedQueueBeans(new QueueBeans(beans));
    }

    /** Waits for the first attempt, but an unavailable broker does not prevent the start. */
    @Override
    public void start() {
        var stopping = new CompletableFuture<Boolean>();
        stopped = stopping;
        if (Stream.of(Declarable.class, Declarables.class).allMatch(it -> beans.getBeanNamesForType(it).length == 0)) {
            return;
        }
        List<RabbitAdmin> admins = beans.getBeansOfType(AmqpAdmin.class).values().stream()
                .flatMap(it ->
                        it instanceof RabbitAdmin admin && admin.isAutoStartup() ? Stream.of(admin) : Stream.empty())
                .toList();
        var takenOver = new ArrayList<>(new QueueBeans(beans).takeOverExclusive());
        var attempted = new CompletableFuture<Boolean>();
        Waits.thread("declarations", () -> keepDeclared(admins, takenOver, attempted, stopping))
                .start();
        try {
            Waits.happens(attempted, INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void keepDeclared(
            List<RabbitAdmin> admins,
            List<String> takenOver,
            CompletableFuture<Boolean> attempted,
            CompletableFuture<Boolean> stopping)
            throws InterruptedException {
        var problems = new ProblemLog(log);
        boolean hasFailed = false;
        RabbitAdmin refusing = null;
        do {
            RabbitAdmin current = null;
            try {
                for (RabbitAdmin admin : admins) {
                    current = admin;
                    if (admin.equals(refusing)) {
                        refusing = null;
                        refused.exclude(admin);
                    }
                    // This reconnects, and the admin declares the beans on each new connection.
                    admin.getRabbitTemplate().execute(channel -> channel.isOpen());
                    if (hasFailed) {
                        admin.initialize();
                    }
                    // A bean that used Spring AMQP during its creation has had them declared on that connection.
                    takenOver.forEach(admin::deleteQueue);
                }
                takenOver.clear();
                hasFailed = false;
                problems.allEnded("The application's Queue, Exchange and Binding beans are declared");
            } catch (RuntimeException e) {
                hasFailed = true;
                refusing = QueueRefusals.reason(e).isPresent() ? current : null;
                if (e instanceof AmqpConnectException || refusing != null) {
                    // An exclusive queue has ended with its connection, and Warren may own it by the next attempt.
                    takenOver.clear();
                }
                if (!stopping.isDone()) {
                    problems.occurred(
                            "declaring",
                            "The application's Queue, Exchange and Binding beans cannot be declared, which is retried: "
                                    + Failures.describe(Failures.deepest(e)));
                }
            }
            attempted.complete(true);
        } while (!admins.isEmpty() && !Waits.happens(stopping, INTERVAL));
    }

    @Override
    public void stop() {
        var stopping = stopped;
        stopped = null;
        if (stopping != null) {
            stopping.complete(true);
        }
    }

    /** See {@link EarlyCalls#close}. */
    @Override
    public void close() {
        stop();
    }

    @Override
    public boolean isRunning() {
        return stopped != null;
    }

    @Override
    public int getPhase() {
        return WarrenTemplate.BEFORE_REQUESTS - 1;
    }
}
