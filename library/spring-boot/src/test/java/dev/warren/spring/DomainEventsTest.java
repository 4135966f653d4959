package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.spring.contracts.Billing.InvoiceSent;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

@Isolated
class DomainEventsTest {

    private final InvoiceSent invoice = new InvoiceSent("Ada");

    static class LocalListener {
        @EventListener
        void on(InvoiceSent invoice) {}
    }

    @Test
    void each_spring_event_of_a_published_class_is_published() {
        onH2().withBean(LocalListener.class).run(context -> {
            commit(context, invoice, invoice, new PaymentReceived("not ours"), "no event");

            assertThat(published(context)).containsExactly(invoice, invoice);
        });
    }

    @Test
    void an_event_outside_a_transaction_gets_its_own() {
        onH2().run(context -> {
            context.publishEvent(invoice);

            assertThat(published(context)).containsExactly(invoice);
        });
    }

    @Test
    void publishing_can_be_switched_off() {
        onH2().withPropertyValues("warren.domain-events=never").run(context -> {
            commit(context, invoice);

            assertThat(published(context)).isEmpty();
        });
    }

    static class Outgoing {
        @Autowired
        WarrenTemplate warren;
    }

    static class CopyingForwarder {
        @Autowired
        Outgoing outgoing;

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void forward(InvoiceSent invoice) {
            outgoing.warren.publish(new InvoiceSent(invoice.ownerName()), Map.of("tenant", "north"));
        }
    }

    @Test
    void an_application_that_forwards_its_events_publishes_them_as_before() {
        onH2().withBean(Outgoing.class).withBean(CopyingForwarder.class).run(context -> {
            commit(context, invoice);

            assertThat(context.getBean(WarrenTester.class).recorded())
                    .containsExactly(new RecordedEvent(invoice, Map.of("tenant", "north"), null));
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_forwarder_that_is_created_after_the_first_event_is_named_once(CapturedOutput log) {
        onH2().withBean(Outgoing.class)
                .withBean("forwarder", CopyingForwarder.class, CopyingForwarder::new, it -> it.setLazyInit(true))
                .run(context -> {
                    commit(context, invoice);
                    assertThat(log).contains("although the bean 'forwarder'", "@Lazy(false)");

                    commit(context, new InvoiceSent("Bo"));
                    assertThat(log.getAll()).containsOnlyOnce("although the bean");
                    assertThat(published(context)).hasSize(4);
                });
    }

    static class ImmediateForwarder extends Outgoing {
        @EventListener
        void forward(InvoiceSent invoice) {
            warren.publish(invoice);
        }
    }

    static class LateForwarder {
        @Autowired
        WarrenTemplate warren;

        @TransactionalEventListener
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void forward(InvoiceSent invoice) {
            warren.publish(invoice);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {ImmediateForwarder.class, LateForwarder.class})
    void an_object_that_is_forwarded_as_well_is_published_once(Class<?> forwarder) {
        onH2().withBean(forwarder)
                .withPropertyValues("warren.domain-events=always")
                .run(context -> {
                    commit(context, invoice);

                    assertThat(published(context)).containsExactly(invoice);
                });
    }

    @Test
    void an_object_that_was_given_to_the_template_first_is_published_once() {
        onH2().run(context -> {
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                context.getBean(WarrenTemplate.class).publish(invoice);
                context.publishEvent(invoice);
            });

            assertThat(published(context)).containsExactly(invoice);
        });
    }

    @Test
    void an_object_whose_transaction_was_rolled_back_can_be_published_again() {
        onH2().run(context -> {
            var transactions = context.getBean(TransactionTemplate.class);
            transactions.executeWithoutResult(status -> {
                context.publishEvent(invoice);
                status.setRollbackOnly();
            });
            transactions.executeWithoutResult(
                    status -> context.getBean(WarrenTemplate.class).publish(invoice));

            assertThat(published(context)).containsExactly(invoice);
        });
    }

    static class Incoming {
        @Autowired
        ApplicationEventPublisher events;

        @WarrenListener
        void on(InvoiceSent invoice) {
            events.publishEvent(invoice);
        }
    }

    @Test
    void a_received_event_that_is_passed_to_springs_listeners_is_not_sent_back() {
        onH2().withBean(Incoming.class).run(context -> {
            context.getBean(WarrenTester.class).deliver(invoice);

            assertThat(published(context)).isEmpty();
        });
    }

    @Test
    void an_event_after_a_transaction_on_another_database_is_rolled_back_with_its_own() {
        var reporting = new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
        onH2().run(context -> {
            context.getAutowireCapableBeanFactory().initializeBean(reporting, "reporting");

            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                new TransactionTemplate(reporting).executeWithoutResult(inner -> {});
                context.publishEvent(invoice);
                status.setRollbackOnly();
            });

            assertThat(published(context)).isEmpty();
        });
    }

    private static void commit(ApplicationContext context, Object... events) {
        context.getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> List.of(events).forEach(context::publishEvent));
    }

    private static List<Object> published(ApplicationContext context) {
        return context.getBean(WarrenTester.class).published();
    }
}
