package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Event;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

@Isolated
@ExtendWith(OutputCaptureExtension.class)
class DomainEventWarningsTest {

    @Event("day.changed.v1")
    enum Day {
        OPENED,
        CLOSED {}
    }

    private static final WarrenCustomizer DAYS = service -> service.publishes(Day.class);

    private final ApplicationContextRunner application = onH2().withBean(WarrenCustomizer.class, () -> DAYS);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_constant_that_takes_both_ways_in_different_transactions_is_named_once(
            boolean templateFirst, CapturedOutput log) {
        application.run(context -> {
            List<Runnable> both = List.of(() -> send(context, Day.OPENED), () -> context.publishEvent(Day.OPENED));
            List<Runnable> ways = templateFirst ? both : both.reversed();
            ways.getFirst().run();
            ways.getFirst().run();
            assertThat(log).doesNotContain("shared instance");

            ways.getLast().run();
            ways.getLast().run();
            assertThat(log.getAll())
                    .containsOnlyOnce("shared instance of " + Day.class.getName())
                    .contains("first move every domain event");
            assertThat(context.getBean(WarrenTester.class).published()).hasSize(4);
        });
    }

    @Test
    void with_the_remedy_a_constant_and_a_moved_domain_event_are_each_sent_once() {
        application.withPropertyValues("warren.domain-events=never").run(context -> {
            List<Object> events = List.of(Day.OPENED, new InvoiceSent("Ada"));
            events.forEach(it -> send(context, it));
            events.forEach(context::publishEvent);

            assertThat(context.getBean(WarrenTester.class).published()).isEqualTo(events);
        });
    }

    @Test
    void a_constant_with_a_body_is_explained(CapturedOutput log) {
        application.run(context -> {
            String reason = Day.class.getName() + " has a body";
            assertThatThrownBy(() -> send(context, Day.CLOSED)).hasMessageContaining(reason);
            context.publishEvent(Day.CLOSED);
            assertThat(log).contains(reason).doesNotContain("Day$1");
        });
    }

    record User(WarrenTemplate warren) {}

    @Test
    void after_a_lazy_bean_is_created_publishing_looks_only_at_that_one() {
        var examined = new ArrayList<String>();
        var beans = new DefaultListableBeanFactory() {
            @Override
            public Class<?> getType(String name) {
                examined.add(name);
                return super.getType(name);
            }
        };
        new ApplicationContextRunner(() -> new AnnotationConfigApplicationContext(beans))
                .withConfiguration(AutoConfigurations.of(WarrenDisabledAutoConfiguration.class))
                .withPropertyValues("warren.enabled=false")
                .withBean(WarrenCustomizer.class, () -> DAYS)
                .withBean("eager", User.class)
                .withBean(
                        "lazy",
                        DomainEventsTest.Outgoing.class,
                        DomainEventsTest.Outgoing::new,
                        it -> it.setLazyInit(true))
                .run(context -> {
                    context.publishEvent(Day.OPENED);
                    context.publishEvent(Day.OPENED);
                    context.getBean("lazy");
                    examined.clear();

                    context.publishEvent(Day.OPENED);
                    context.publishEvent(Day.OPENED);

                    assertThat(examined).containsExactly("lazy");
                });
    }

    private static void send(ApplicationContext context, Object event) {
        context.getBean(TransactionTemplate.class)
                .executeWithoutResult(
                        status -> context.getBean(WarrenTemplate.class).publish(event));
    }
}
