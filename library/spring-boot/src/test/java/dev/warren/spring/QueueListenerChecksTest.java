package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.amqp.rabbit.config.RetryInterceptorBuilder;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Isolated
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

    private void checkWithJpa(Class<?> type) {
        if (!beans.containsBean("manager")) {
            beans.registerSingleton("manager", new JpaTransactionManager());
        }
        ListenerMethod.declaredIn(type)
                .forEach((method, options) -> QueueListenerChecks.checkPersistenceContext(
                        new ListenerMethod(beans, "payments", type, method, options)));
    }

    @Test
    void with_jpa_a_listener_with_queues_must_choose_its_transaction() {
        withoutDatabase()
                .withBean(Plain.class)
                .withInitializer(it -> it.getBeanFactory().registerSingleton("manager", new JpaTransactionManager()))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("Plain.on")
                        .hasStackTraceContaining("transactional = false")
                        .hasStackTraceContaining("add @Transactional"));
        assertThatThrownBy(() -> checkWithJpa(Supporting.class)).hasMessageContaining("persistence context");
        assertThatCode(() -> checkWithJpa(Remedied.class)).doesNotThrowAnyException();
        assertThatCode(() -> checkWithJpa(WithoutQueues.class)).doesNotThrowAnyException();
    }

    @Test
    void post_processors_are_refused_only_if_a_listener_has_queues() {
        factory.setAfterReceivePostProcessors(message -> message);
        var application =
                withoutDatabase().withBean("tenants", SimpleRabbitListenerContainerFactory.class, () -> factory);

        application
                .withBean(Plain.class)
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
