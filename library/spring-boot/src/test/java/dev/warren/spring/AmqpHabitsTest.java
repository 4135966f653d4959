package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static dev.warren.spring.DisabledApplication.withoutEvents;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.messaging.encoding.Jackson2Codec;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.transaction.ReactiveTransactionManager;

/** Habits of Spring applications that need neither a broker nor PostgreSQL. */
@Isolated
@ExtendWith(OutputCaptureExtension.class)
class AmqpHabitsTest {

    static class Payments {
        final List<String> calls = new ArrayList<>();

        @Autowired
        ApplicationEventPublisher events;

        @WarrenListener(queues = "cash")
        void cash(PaymentReceived payment) {
            calls.add("cash");
            events.publishEvent(payment);
        }

        @WarrenListener(queues = "карты")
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
    void a_domain_event_that_is_not_sent_is_reported_unless_a_listener_passes_it_on(CapturedOutput log) {
        onH2().withBean(Payments.class).run(context -> {
            context.getBean(WarrenTester.class).deliverFrom("cash", new PaymentReceived("Ada"), Map.of());
            context.publishEvent(new InvoiceSent("Ada"));
            assertThat(log).doesNotContain("is not sent");

            context.publishEvent(new PaymentReceived("Ada"));
            context.publishEvent(new PaymentReceived("Grace"));

            assertThat(log.getAll())
                    .containsOnlyOnce("PaymentReceived is not sent")
                    .contains("Add \"payment\" to warren.publishes");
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
