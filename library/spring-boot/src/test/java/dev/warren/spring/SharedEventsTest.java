package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.Event;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The rules about an event's identity, for instances that stand for many events. */
class SharedEventsTest {

    @Event("signal.raised.v1")
    enum Signal {
        RAISED
    }

    @Event("signal.cached.v1")
    record Cached(String name) {
        static final Cached ONLY = new Cached("only");

        @JsonCreator
        static Cached of(@JsonProperty("name") String name) {
            return ONLY;
        }
    }

    static class PassingOn {
        @Autowired
        ApplicationContext context;

        @WarrenListener
        void on(Signal signal) {
            context.publishEvent(signal);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    context.publishEvent(signal);
                }

                @Override
                public void afterCompletion(int status) {
                    context.publishEvent(signal);
                }
            });
        }

        @WarrenListener(transactional = false)
        void on(Cached cached) {
            context.publishEvent(cached);
        }
    }

    private final ApplicationContextRunner application = onH2().withBean(PassingOn.class)
            .withBean(WarrenCustomizer.class, () -> service -> service.publishes(Signal.class, Cached.class));

    @Test
    void a_received_instance_is_not_sent_again_by_its_listener_but_by_a_later_call() {
        application.run(context -> {
            var warren = context.getBean(WarrenTester.class);
            List.of(Signal.RAISED, Cached.ONLY, Cached.ONLY).forEach(warren::deliver);
            assertThat(warren.published()).isEmpty();

            var transactions = context.getBean(TransactionTemplate.class);
            transactions.executeWithoutResult(status -> context.publishEvent(Signal.RAISED));
            assertThat(warren.published()).containsExactly(Signal.RAISED);
            assertThatThrownBy(() -> transactions.executeWithoutResult(status -> context.publishEvent(Cached.ONLY)))
                    .hasMessageContaining("Create a new object");
        });
    }

    @Test
    void an_instance_that_takes_both_ways_is_sent_once_in_each_transaction() {
        application.run(context -> {
            var template = context.getBean(WarrenTemplate.class);
            var transactions = context.getBean(TransactionTemplate.class);
            transactions.executeWithoutResult(status -> {
                context.publishEvent(Signal.RAISED);
                template.publish(Signal.RAISED);
            });
            transactions.executeWithoutResult(status -> {
                template.publish(Signal.RAISED);
                context.publishEvent(Signal.RAISED);
            });
            transactions.executeWithoutResult(status -> context.publishEvent(Signal.RAISED));

            assertThat(context.getBean(WarrenTester.class).published()).hasSize(3);
        });
    }
}
