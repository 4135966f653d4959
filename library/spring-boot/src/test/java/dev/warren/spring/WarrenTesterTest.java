package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import dev.warren.spring.contracts.Billing.Refunded;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.transaction.support.TransactionTemplate;

@Isolated
class WarrenTesterTest {

    private static final Instant LATER = Instant.parse("2999-01-01T00:00:00Z");

    @Test
    void events_are_recorded_without_a_database_a_broker_or_a_name() {
        withoutDatabase().run(context -> {
            var template = context.getBean(WarrenTemplate.class);
            var warren = context.getBean(WarrenTester.class);

            template.publish(new InvoiceSent("now"), Map.of("tenant", "north"));
            template.publishAt(LATER, new InvoiceSent("later"));
            var cancelled = template.publishAt(LATER, new InvoiceSent("never"));

            assertThat(template.cancel(cancelled)).isTrue();
            assertThat(template.cancel(cancelled)).isFalse();
            assertThat(warren.published()).containsExactly(new InvoiceSent("now"));
            assertThat(warren.recorded())
                    .containsExactly(
                            new RecordedEvent(new InvoiceSent("now"), Map.of("tenant", "north"), null),
                            new RecordedEvent(new InvoiceSent("later"), Map.of(), LATER));
            assertThatThrownBy(template::deadLetters).hasMessageContaining("warren.enabled is false");
        });
    }

    @Test
    void a_reply_names_its_command() {
        withoutDatabase().run(context -> {
            var command = UUID.randomUUID();

            context.getBean(WarrenTemplate.class).reply(command, new InvoiceSent("Ada"));

            assertThat(context.getBean(WarrenTester.class).recorded())
                    .containsExactly(
                            new RecordedEvent(new InvoiceSent("Ada"), Map.of("correlation_id", "" + command), null));
        });
    }

    @Test
    void what_is_rolled_back_is_not_published_even_if_only_to_a_savepoint() {
        onH2().run(context -> {
            var template = context.getBean(WarrenTemplate.class);
            var transactions = context.getBean(TransactionTemplate.class);

            transactions.executeWithoutResult(status -> {
                template.publish(new InvoiceSent("rolled back"));
                status.setRollbackOnly();
            });
            transactions.executeWithoutResult(status -> {
                template.publish(new InvoiceSent("kept"));
                Object savepoint = status.createSavepoint();
                template.publish(new InvoiceSent("after the savepoint"));
                status.rollbackToSavepoint(savepoint);
            });

            assertThat(context.getBean(WarrenTester.class).published()).containsExactly(new InvoiceSent("kept"));
        });
    }

    @Test
    void the_recording_refuses_what_the_outbox_would_refuse() {
        onH2().run(context -> {
            var template = context.getBean(WarrenTemplate.class);

            assertThatThrownBy(() -> template.publish(new InvoiceSent("Ada"))).hasMessageContaining("@Transactional");
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                assertThatThrownBy(() -> template.publish(new PaymentReceived("Ada")))
                        .hasMessageContainingAll("PaymentReceived", "warren.publishes");
                assertThatThrownBy(() -> template.publish(new InvoiceSent("Ada"), Map.of("traceparent", "")))
                        .hasMessageContaining("reserved");
            });
        });
    }

    static class Refunds {
        final List<String> calls = new ArrayList<>();

        @WarrenListener
        void on(Refunded refund, MessageMetadata message) {
            calls.add(refund.ownerName() + " " + message.type());
        }
    }

    @Test
    void an_event_is_delivered_through_the_interceptors_under_the_name_that_a_customizer_gave_it() {
        var refunds = new Refunds();
        onH2().withBean(Refunds.class, () -> refunds)
                .withBean(WarrenCustomizer.class, () -> service -> service.event(Refunded.class, "refund.paid.v1"))
                .withBean(ConsumeInterceptor.class, () -> (message, next) -> {
                    refunds.calls.add(message.headers().get("tenant"));
                    next.proceed();
                })
                .run(context -> {
                    var warren = context.getBean(WarrenTester.class);

                    assertThatThrownBy(() -> warren.deliver("text")).hasMessageContaining("no @WarrenListener");
                    warren.deliver(new Refunded("Ada"), Map.of("tenant", "north"));

                    assertThat(refunds.calls).containsExactly("north", "Ada refund.paid.v1");
                });
    }
}
