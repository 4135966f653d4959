package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static dev.warren.spring.DisabledApplication.withoutEvents;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.Event;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import jakarta.validation.Valid;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.support.DefaultMessageHandlerMethodFactory;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.validation.Validator;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;
import tools.jackson.databind.json.JsonMapper;

/** Habits of Spring applications that need neither a broker nor PostgreSQL. */
class AmqpHabitsTest {

    static class Payments {
        final List<String> calls = new ArrayList<>();

        @Autowired
        ApplicationEventPublisher events;

        @WarrenListener(queues = "cash", transactional = false)
        void cash(PaymentReceived payment) {
            calls.add("cash");
            events.publishEvent(payment);
        }

        @WarrenListener(queues = "карты", transactional = false)
        void card(PaymentReceived payment) {
            calls.add("card");
        }
    }

    @Test
    void a_test_delivers_from_one_queue() {
        withoutDatabase().withBean(Payments.class).run(context -> {
            var warren = context.getBean(WarrenTester.class);
            var payment = new PaymentReceived("Ada");

            warren.deliverFrom("карты", payment, Map.of());

            assertThatThrownBy(() -> warren.deliver(payment)).hasMessageContaining("deliverFrom");
            assertThatThrownBy(() -> warren.deliverFrom("cheques", payment, Map.of()))
                    .hasMessageContaining("cash");
            assertThat(context.getBean(Payments.class).calls).containsExactly("card");
        });
    }

    @Test
    void reactive_transactions_are_refused_by_name() {
        var manager = (ReactiveTransactionManager) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ReactiveTransactionManager.class},
                (proxy, method, arguments) -> method.invoke(this, arguments));

        withoutEvents()
                .withPropertyValues("warren.enabled=true")
                .withBean(ReactiveTransactionManager.class, () -> manager)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("does not support R2DBC"));
    }

    static class Labels {
        final List<Object> values = new ArrayList<>();

        @WarrenListener
        void on(
                @Valid PaymentReceived payment,
                @Header(name = "#{'reg' + 'ion'}", required = false) String region,
                @Header(name = "${label.header}", required = false) String label,
                @Header(name = "none", defaultValue = "#{null}") String none,
                @Header(name = "empty", defaultValue = "usual") String empty,
                @Header(name = "flag", required = false) boolean flag) {
            values.addAll(Arrays.asList(region, label, none, empty, flag));
        }
    }

    @Test
    void headers_follow_the_rules_of_spring() {
        withoutDatabase()
                .withPropertyValues("label.header=colour")
                .withBean(LocalValidatorFactoryBean.class)
                .withBean(Labels.class)
                .run(context -> {
                    context.getBean(WarrenTester.class)
                            .deliver(new PaymentReceived("Ada"), Map.of("region", "eu", "colour", "red", "empty", ""));

                    assertThat(context.getBean(Labels.class).values).containsExactly("eu", "red", null, "usual", false);
                });
    }

    @Test
    void the_validator_of_a_listener_configurer_is_used() {
        var validator = Validator.forType(PaymentReceived.class, (payment, errors) -> errors.reject("forged"));
        var methods = new DefaultMessageHandlerMethodFactory();
        methods.setValidator(validator);

        for (var configurer : List.<RabbitListenerConfigurer>of(
                it -> it.setValidator(validator), it -> it.setMessageHandlerMethodFactory(methods))) {
            withoutDatabase()
                    .withUserConfiguration(RabbitListeners.class)
                    .withBean(RabbitListenerConfigurer.class, () -> configurer)
                    .withBean(Labels.class)
                    .run(context -> assertThatThrownBy(() -> context.getBean(WarrenTester.class)
                                    .deliver(new PaymentReceived("Ada"), Map.of("flag", "true")))
                            .hasStackTraceContaining("forged"));
        }
    }

    @EnableRabbit
    static class RabbitListeners {}

    static class Archive {
        final TransactionTemplate template;

        Archive(JdbcTransactionManager manager) {
            template = new TransactionTemplate(manager);
            template.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
        }
    }

    @Test
    void a_template_keeps_its_transaction_manager_and_its_settings() {
        onH2().withBean(Archive.class)
                .withInitializer(
                        it -> it.getBeanFactory().addBeanPostProcessor(new CalledTransactions(it.getBeanFactory())))
                .run(context -> {
                    var template = context.getBean(Archive.class).template;

                    assertThat(template.getTransactionManager())
                            .isSameAs(context.getBean(JdbcTransactionManager.class));
                    assertThat(template.getIsolationLevel()).isEqualTo(TransactionDefinition.ISOLATION_SERIALIZABLE);
                });
    }

    record Mailer(String password) {}

    static class MailSent extends ApplicationEvent {
        @JsonProperty
        final String recipient;

        @JsonCreator
        MailSent(@JsonProperty("source") Object source, @JsonProperty("recipient") String recipient) {
            super(source);
            this.recipient = recipient;
        }
    }

    static class MailerReplaced extends ApplicationEvent {
        MailerReplaced(Object source) {
            super(source);
        }
    }

    @Event("mail.bounced.v1")
    static class MailBounced extends MailSent {
        MailBounced(Object source, String recipient) {
            super(source, recipient);
        }
    }

    @Test
    void the_applications_mapper_is_refused_for_an_event_whose_source_it_would_send() {
        withoutEvents()
                .withBean(JsonMapper.class, JsonMapper::new)
                .withPropertyValues(
                        "warren.json=application", "warren.event-packages=dev.warren.spring", "warren.publishes=mail")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("Override getSource()"));
    }

    @Test
    void the_source_of_an_application_event_is_sent_only_if_it_is_its_content() throws IOException {
        for (var codec : List.of(new Jackson2Codec(Jackson2Codec.defaultMapper()), Jackson3Codec.byDefault())) {
            byte[] json = codec.write(new MailSent(new Mailer("secret"), "Ada"));

            assertThat(json).asString(UTF_8).doesNotContain("secret");
            assertThat(((MailSent) codec.read(json, MailSent.class)).recipient).isEqualTo("Ada");
            assertThat(codec.write(new MailSent("web", "Ada"))).asString(UTF_8).contains("\"source\":\"web\"");
            assertThat(codec.write(new MailerReplaced(new Mailer("new"))))
                    .asString(UTF_8)
                    .contains("new");
        }
    }
}
