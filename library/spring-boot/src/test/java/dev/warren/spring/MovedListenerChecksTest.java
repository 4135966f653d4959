package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.support.Routes;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Isolated
@ExtendWith(OutputCaptureExtension.class)
class MovedListenerChecksTest {
    private static final String SETTINGS = "do not apply to a @WarrenListener";
    private static final String ORDER = "would not keep the order of cash";
    private static final String[] TUNING = {
        "spring.rabbitmq.listener.simple.concurrency=4",
        "spring.rabbitmq.listener.direct.prefetch=1",
        "spring.rabbitmq.listener.simple.retry.enabled=true"
    };

    private final ApplicationContextRunner application = withoutDatabase()
            .withBean(
                    Queue.class,
                    () -> QueueBuilder.durable("cash").singleActiveConsumer().build())
            .withPropertyValues(TUNING);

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
    void a_listener_that_would_lose_the_order_of_its_queue_is_refused() {
        application
                .withBean(Moved.class)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(ORDER));
    }

    @Test
    void a_source_of_a_customizer_counts_as_moved() {
        application
                .withBean(WithoutQueues.class)
                .withBean(
                        WarrenCustomizer.class,
                        () -> it -> it.consumes(PaymentReceived.class, from -> from.queue("cash")))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(ORDER));
    }

    @Test
    void a_listener_that_spring_amqp_would_not_start_is_refused_unless_warren_is_disabled() {
        String setting = "spring.rabbitmq.listener.simple.auto-startup";
        var enabled = new Binder(new MapConfigurationPropertySource(Map.of(setting, false)));

        application
                .withBean(Remedied.class)
                .withPropertyValues(setting + "=false")
                .run(context -> {
                    var checks = new MovedListenerChecks(
                            ListenerMethod.findAll(context.getBeanFactory()), Routes.NONE, enabled);
                    assertThatThrownBy(() -> checks.check(List.of())).hasMessageContaining(setting);
                });
    }

    @Test
    void one_warning_names_the_ignored_tuning(CapturedOutput log) {
        withoutDatabase()
                .withBean(Moved.class)
                .withPropertyValues(TUNING)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll().lines().filter(it -> it.contains(SETTINGS)))
                .singleElement()
                .asString()
                .contains("simple.concurrency", "messaging.prefetch", "retries =");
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

        assertThat(log).doesNotContain(SETTINGS);
    }
}
