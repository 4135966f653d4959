package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Event;
import dev.warren.micronaut.ReplacedListenersTest.Calls;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.EachBean;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Primary;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.type.Argument;
import io.micronaut.rabbitmq.bind.RabbitConsumerState;
import io.micronaut.rabbitmq.intercept.MutableBasicProperties;
import io.micronaut.rabbitmq.serdes.RabbitMessageSerDes;
import io.micronaut.runtime.context.scope.Refreshable;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenerBeansTest {

    @Event("post.stamped.v1")
    record Stamped(int letter) {}

    interface Office {
        void on(Stamped stamped);
    }

    @Singleton
    @Requires(property = "office", pattern = "decorated|field|delegating|primary|second|mock|interface")
    static class Counter implements Office {
        @Inject
        Calls calls;

        @Override
        @WarrenListener(transactional = false)
        public void on(Stamped stamped) {
            calls.names.add("Counter");
        }
    }

    @Singleton
    @Replaces(Counter.class)
    @Requires(property = "office", value = "decorated")
    record Decorator(Counter counter) implements Office {
        @Override
        public void on(Stamped stamped) {}
    }

    @Singleton
    @Replaces(Counter.class)
    @Requires(property = "office", value = "field")
    static class FieldDecorator implements Office {
        @Inject
        Counter counter;

        @Override
        public void on(Stamped stamped) {}
    }

    @Singleton
    @Replaces(Counter.class)
    @Requires(property = "office", value = "delegating")
    record Delegating(Counter counter) implements Office {
        @Override
        @WarrenListener(transactional = false)
        public void on(Stamped stamped) {
            counter.on(stamped);
        }
    }

    @Requires(property = "office", value = "unscoped")
    static class Unscoped {
        @Inject
        Calls calls;

        @WarrenListener(transactional = false)
        void on(Stamped stamped) {}
    }

    record Region() {}

    @EachBean(Region.class)
    @Requires(property = "office", value = "each")
    static class Regional {
        @WarrenListener(transactional = false)
        void on(Stamped stamped) {}
    }

    @Singleton
    @Requires(property = "office", value = "binary")
    static class Binary implements RabbitMessageSerDes<Stamped> {
        @WarrenListener(queues = "stamps", transactional = false)
        void on(Stamped stamped) {}

        @Override
        public Stamped deserialize(RabbitConsumerState message, Argument<Stamped> type) {
            return new Stamped(message.getBody()[0]);
        }

        @Override
        public byte[] serialize(Stamped stamped, MutableBasicProperties properties) {
            return new byte[] {(byte) stamped.letter()};
        }

        @Override
        public boolean supports(Argument<Stamped> type) {
            return type.getType().equals(Stamped.class);
        }
    }

    @Factory
    static class Beans {
        @Singleton
        @Requires(property = "office", value = "second")
        Counter second(Calls all) {
            return new Counter() {
                @Override
                public void on(Stamped stamped) {
                    all.names.add("other");
                }
            };
        }

        @Refreshable
        @Primary
        @Requires(property = "office", value = "primary")
        Counter primary(Calls calls) {
            return second(calls);
        }

        /** The annotations of which {@code @MockBean} consists. */
        @Refreshable
        @Replaces(Counter.class)
        @Requires(property = "office", value = "mock")
        Counter mock(Calls calls) {
            return second(calls);
        }

        @Refreshable
        @Replaces(Counter.class)
        @Requires(property = "office", value = "interface")
        Office mockOfInterface(Calls calls) {
            return stamped -> calls.names.add("other");
        }

        @Singleton
        @Named("north")
        Region north() {
            return new Region();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "decorated, Counter",
        "field, Counter",
        "delegating, Counter",
        "primary, other",
        "mock, other",
        "interface, other"
    })
    void the_instance_that_the_application_uses_gets_the_event_once(String office, String called) {
        try (var application = start(office)) {
            application.getBean(WarrenTester.class).deliver(new Stamped(1));

            assertThat(application.getBean(Calls.class).names).containsExactly(called);
        }
    }

    @ParameterizedTest
    @CsvSource({"second, Add @Primary", "each, List<Regional>", "unscoped, Add @Singleton", "binary, EventCodec"})
    void a_listener_that_cannot_be_called_as_declared_stops_the_start(String office, String remedy) {
        assertThatThrownBy(() -> start(office).close()).hasMessageContaining(remedy);
    }

    private static ApplicationContext start(String office) {
        return ApplicationContext.run(Map.of("warren.enabled", false, "office", office));
    }
}
