package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.warren.Event;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class DomainEventsTest {

    private final InvoiceSent invoice = new InvoiceSent("Ada");

    @Test
    void each_spring_event_of_a_published_class_is_published() {
        onH2().run(context -> {
            commit(context, invoice, invoice, "no event");

            assertThat(published(context)).containsExactly(invoice, invoice);
        });
    }

    @Test
    void an_event_outside_a_transaction_is_refused() {
        onH2().run(context -> assertThatThrownBy(() -> context.publishEvent(invoice))
                .hasMessageContainingAll("InvoiceSent", "@Transactional"));
    }

    @Event("day.changed.v1")
    enum Day {
        OPENED,
        CLOSED {}
    }

    @Event("day.noted.v1")
    static class Note {
        public String text = "";
    }

    static class UrgentNote extends Note {}

    @Test
    void an_event_that_cannot_be_sent_is_refused() {
        WarrenCustomizer days = service -> service.publishes(Day.class, Note.class);
        onH2().withBean(WarrenCustomizer.class, () -> days).run(context -> {
            assertThatThrownBy(() -> commit(context, new PaymentReceived("Ada")))
                    .hasMessageContainingAll("PaymentReceived", "Add \"payment\" to warren.publishes");
            assertThatThrownBy(() -> commit(context, new UrgentNote()))
                    .hasMessageContainingAll("UrgentNote", "only its superclass");
            assertThatThrownBy(() -> commit(context, Day.CLOSED)).hasMessageContaining("Day has a body");
        });
    }

    static class LocalListener {
        @EventListener
        void on(InvoiceSent invoice) {}
    }

    static class LambdaListener {
        @Bean
        ApplicationListener<PayloadApplicationEvent<InvoiceSent>> lambda() {
            return event -> {};
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {LocalListener.class, CopyingForwarder.class, LambdaListener.class})
    void a_spring_listener_of_a_published_class_stops_the_start_even_if_it_is_lazy(Class<?> listener) {
        onH2().withInitializer(it -> it.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .withBean(listener)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("warren.domain-events=always")
                        .hasStackTraceContaining("InvoiceSent in the bean"));
    }

    static class AddedListener implements ApplicationListener<PayloadApplicationEvent<InvoiceSent>> {
        @Override
        public void onApplicationEvent(PayloadApplicationEvent<InvoiceSent> event) {}
    }

    @Test
    void a_spring_listener_that_is_no_bean_stops_the_start_too() {
        onH2().withInitializer(it -> it.addApplicationListener(new AddedListener()))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("InvoiceSent in " + AddedListener.class.getName()));
    }

    static class Audit {
        @EventListener
        void on(Object any) {}
    }

    @Test
    void the_applications_listener_for_all_events_stops_only_a_call_of_publish_event() {
        onH2().withBean("audit", Audit.class)
                .run(context -> assertThatThrownBy(() -> commit(context, invoice))
                        .hasMessageContainingAll("warren.domain-events=always", "the bean 'audit'"));
    }

    static class OfAFramework implements ApplicationListener<ApplicationEvent> {
        @Override
        public void onApplicationEvent(ApplicationEvent event) {}
    }

    @Test
    void a_frameworks_listener_for_all_events_needs_no_choice() {
        onH2().withBean(OfAFramework.class).run(context -> {
            commit(context, invoice);

            assertThat(published(context)).containsExactly(invoice);
        });
    }

    @Test
    void a_test_that_mocks_the_template_can_publish_spring_events() {
        new ApplicationContextRunner()
                .withUserConfiguration(DomainEventsConfiguration.class)
                .run(context -> assertThatNoException().isThrownBy(() -> context.publishEvent(invoice)));
    }

    static class CopyingForwarder {
        @Autowired
        WarrenTemplate warren;

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void forward(InvoiceSent invoice) {
            warren.publish(new InvoiceSent(invoice.ownerName()), Map.of("tenant", "north"));
        }
    }

    @Test
    void with_never_only_what_the_application_forwards_is_published() {
        onH2().withBean(CopyingForwarder.class)
                .withPropertyValues("warren.domain-events=never")
                .run(context -> {
                    commit(context, invoice, new PaymentReceived("local"));

                    assertThat(context.getBean(WarrenTester.class).recorded())
                            .containsExactly(new RecordedEvent(invoice, Map.of("tenant", "north"), null));
                });
    }

    record ImmediateForwarder(WarrenTemplate warren) {
        @EventListener
        void forward(InvoiceSent invoice) {
            warren.publish(invoice);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {LocalListener.class, ImmediateForwarder.class})
    void with_always_an_object_is_published_once_whether_it_is_forwarded_or_not(Class<?> listener) {
        onH2().withBean(listener)
                .withPropertyValues("warren.domain-events=always")
                .run(context -> {
                    commit(context, invoice);

                    assertThat(published(context)).containsExactly(invoice);
                });
    }

    @Test
    void headers_or_a_delay_for_an_object_that_is_already_stored_are_refused() {
        onH2().run(context -> context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            context.publishEvent(invoice);

            assertThatThrownBy(() -> context.getBean(WarrenTemplate.class).publish(invoice, Map.of("tenant", "north")))
                    .hasMessageContainingAll("InvoiceSent", "[tenant]");
            assertThatThrownBy(() -> context.getBean(WarrenTemplate.class).publishAt(Instant.EPOCH, invoice))
                    .hasMessageContainingAll("InvoiceSent", "without a delay");
        }));
    }

    @Test
    void an_object_that_took_the_other_way_in_another_transaction_is_refused() {
        onH2().run(context -> {
            context.getBean(TransactionTemplate.class)
                    .executeWithoutResult(
                            status -> context.getBean(WarrenTemplate.class).publish(invoice));

            assertThatThrownBy(() -> commit(context, invoice)).hasMessageContaining("another transaction");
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

        @WarrenListener
        void on(PaymentReceived payment) {
            CompletableFuture.runAsync(() -> events.publishEvent(payment)).join();
        }
    }

    @Test
    void a_received_event_that_is_passed_to_springs_listeners_is_not_sent_back() {
        onH2().withBean(Incoming.class).run(context -> {
            context.getBean(WarrenTester.class).deliver(invoice);
            context.getBean(WarrenTester.class).deliver(new PaymentReceived("Ada"));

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

    @Test
    void after_the_commit_a_transaction_on_another_database_does_not_count_as_warrens() {
        var reporting = new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
        var refusals = new ArrayList<Throwable>();
        onH2().run(context -> {
            context.getAutowireCapableBeanFactory().initializeBean(reporting, "reporting");
            var template = context.getBean(WarrenTemplate.class);
            var afterwards = new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    new TransactionTemplate(reporting).executeWithoutResult(inner -> {
                        refusals.add(catchThrowable(() -> template.publish(new InvoiceSent("lost"))));
                        context.publishEvent(invoice);
                    });
                }
            };

            context.getBean(TransactionTemplate.class)
                    .executeWithoutResult(
                            status -> TransactionSynchronizationManager.registerSynchronization(afterwards));

            assertThat(refusals).singleElement().asString().contains("already been committed");
            assertThat(published(context)).containsExactly(invoice);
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
