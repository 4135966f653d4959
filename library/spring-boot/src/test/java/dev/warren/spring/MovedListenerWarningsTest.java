package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.spring.contracts.Billing.PaymentReceived;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Isolated
@ExtendWith(OutputCaptureExtension.class)
class MovedListenerWarningsTest {
    private static final String SETTINGS = "do not apply to a @WarrenListener";
    private static final String ORDER = "does not keep the order of cash";

    private final ApplicationContextRunner application = withoutDatabase()
            .withBean(
                    Queue.class,
                    () -> QueueBuilder.durable("cash").singleActiveConsumer().build())
            .withPropertyValues(
                    "spring.rabbitmq.listener.simple.concurrency=4",
                    "spring.rabbitmq.listener.direct.prefetch=1",
                    "spring.rabbitmq.listener.simple.retry.enabled=true");

    static class Moved {
        @WarrenListener(queues = "cash", transactional = false)
        public void on(PaymentReceived payment) {}
    }

    static class Remedied {
        @WarrenListener(queues = "cash", transactional = false, concurrency = 1, retries = 0)
        public void on(PaymentReceived payment) {}
    }

    static class WithoutQueues {
        @WarrenListener
        public void on(PaymentReceived payment) {}
    }

    @Test
    void one_warning_names_the_ignored_settings_and_another_the_lost_order(CapturedOutput log) {
        application
                .withBean(Moved.class)
                .withPropertyValues("spring.rabbitmq.listener.simple.autoStartup=false")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll().lines().filter(it -> it.contains(SETTINGS)))
                .singleElement()
                .asString()
                .contains("simple.concurrency", "messaging.prefetch", "retries =", "simple.auto-startup");
        assertThat(log).contains(ORDER);
    }

    @Test
    void a_source_of_a_customizer_counts_as_moved(CapturedOutput log) {
        application
                .withBean(WithoutQueues.class)
                .withBean(
                        WarrenCustomizer.class,
                        () -> it -> it.consumes(PaymentReceived.class, from -> from.queue("cash")))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log).contains(SETTINGS, ORDER);
    }

    @Test
    void there_is_none_with_the_equivalents_or_without_a_moved_listener(CapturedOutput log) {
        application
                .withBean(Remedied.class)
                .withPropertyValues("messaging.prefetch=1")
                .run(context -> assertThat(context).hasNotFailed());
        application
                .withBean(WithoutQueues.class)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log).doesNotContain(SETTINGS, ORDER);
    }
}
