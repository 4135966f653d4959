package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.amqp.rabbit.config.RetryInterceptorBuilder;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.support.postprocessor.DelegatingDecompressingPostProcessor;
import org.springframework.amqp.support.postprocessor.GUnzipPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Isolated
@ExtendWith(OutputCaptureExtension.class)
class QueueListenerChecksTest {
    private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    private final SimpleRabbitListenerContainerFactory factory = new SimpleRabbitListenerContainerFactory();

    static class Plain {
        @WarrenListener(queues = "cash")
        public void on(PaymentReceived payment) {}
    }

    static class Supporting {
        @WarrenListener(queues = "cash")
        @Transactional(propagation = Propagation.SUPPORTS)
        public void on(PaymentReceived payment) {}
    }

    static class WithoutQueues {
        @WarrenListener
        public void on(PaymentReceived payment) {}
    }

    static class Remedied {
        @WarrenListener(queues = "cash", transactional = false)
        public void cash(PaymentReceived payment) {}

        @WarrenListener(queues = "cards")
        @Transactional
        public void card(PaymentReceived payment) {}
    }

    @Test
    void a_listener_with_queues_must_choose_its_transaction() {
        for (Class<?> listener : List.of(Plain.class, Supporting.class)) {
            withoutDatabase()
                    .withBean(listener)
                    .run(context -> assertThat(context)
                            .getFailure()
                            .hasStackTraceContaining(listener.getSimpleName() + ".on")
                            .hasStackTraceContaining("transactional = false")
                            .hasStackTraceContaining("add @Transactional"));
        }
        withoutDatabase()
                .withBean(Remedied.class)
                .withBean(WithoutQueues.class)
                .run(context -> assertThat(context).hasNotFailed());
    }

    static class Elsewhere {
        @WarrenListener
        @Transactional("archive")
        public void on(PaymentReceived payment) {}
    }

    @Test
    void a_transactional_listener_on_another_database_is_refused() {
        var database = new DriverManagerDataSource("jdbc:h2:mem:");
        beans.registerSingleton("archive", new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
        beans.registerSingleton("elsewhere", new Elsewhere());
        beans.registerSingleton("earlyCalls", new EarlyCalls(beans));
        var transactions = new ListenerTransactions(
                beans, new ApplicationTransactions(beans, database, new JdbcTransactionManager(database)), () -> {});

        assertThatThrownBy(() -> transactions.of(ListenerMethod.findAll(beans).getFirst()))
                .hasMessageContaining("transactional = false");
    }

    @Test
    void a_container_customizer_is_refused() {
        beans.registerSingleton("customized", factory);
        factory.setContainerCustomizer(container -> container.setAfterReceivePostProcessors(message -> message));

        assertThatThrownBy(() -> QueueListenerChecks.checkContainerFactories(beans))
                .hasMessageContainingAll("factory customized", "ContainerCustomizer", "ConsumeInterceptor");
    }

    @Test
    void decompression_is_reported_with_a_remedy_that_needs_no_interceptor(CapturedOutput log) {
        beans.registerSingleton("zipped", factory);
        factory.setAfterReceivePostProcessors(new DelegatingDecompressingPostProcessor(), new GUnzipPostProcessor());

        QueueListenerChecks.checkContainerFactories(beans);

        assertThat(log).contains("factory zipped decompresses", "Keep @RabbitListener");
    }

    @Test
    void post_processors_are_refused_only_if_a_listener_has_queues() {
        factory.setAfterReceivePostProcessors(message -> message);
        var application =
                withoutDatabase().withBean("tenants", SimpleRabbitListenerContainerFactory.class, () -> factory);

        application
                .withBean(Remedied.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("factory tenants")
                        .hasStackTraceContaining("ConsumeInterceptor"));
        application
                .withBean(WithoutQueues.class)
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void advice_other_than_retry_needs_a_consume_interceptor() {
        beans.registerSingleton("audited", factory);
        var retry = RetryInterceptorBuilder.stateless().build();
        factory.setAdviceChain(retry, RetryInterceptorBuilder.stateful().build());
        assertThatCode(() -> QueueListenerChecks.checkContainerFactories(beans)).doesNotThrowAnyException();

        factory.setAdviceChain(retry, (MethodInterceptor) MethodInvocation::proceed);
        assertThatThrownBy(() -> QueueListenerChecks.checkContainerFactories(beans))
                .hasMessageContainingAll("audited", "ConsumeInterceptor");

        beans.registerSingleton("audit", (ConsumeInterceptor) (message, next) -> next.proceed());
        assertThatCode(() -> QueueListenerChecks.checkContainerFactories(beans)).doesNotThrowAnyException();
    }
}
