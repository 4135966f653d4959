package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Event;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.messaging.Retries;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.annotation.Secondary;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacedListenersTest {

    @Event("post.ordered.v1")
    record Ordered(int order) {}

    @Singleton
    static class Calls {
        final List<String> names = new CopyOnWriteArrayList<>();
    }

    interface Sender {}

    @Singleton
    @Requires(property = "mailer")
    static class Mailer implements Sender {
        final Calls calls;

        Mailer(Calls calls) {
            this.calls = calls;
        }

        @WarrenListener(transactional = false)
        void on(Ordered ordered) {
            calls.names.add(getClass().getSimpleName());
        }
    }

    @Singleton
    @Replaces(Mailer.class)
    @Requires(property = "mailer", value = "subclass")
    static class Stub extends Mailer {
        Stub(Calls calls) {
            super(calls);
        }

        @Override
        @WarrenListener(transactional = false)
        void on(Ordered ordered) {
            super.on(ordered);
        }
    }

    @Singleton
    @Secondary
    @Requires(property = "mailer", value = "secondary")
    record Fallback(Calls calls) implements Sender {
        @WarrenListener(transactional = false)
        void on(Ordered ordered) {
            calls.names.add("Fallback");
        }
    }

    @Singleton
    @Replaces(Mailer.class)
    @Requires(property = "mailer", value = "interface")
    record Printer(Calls calls) implements Sender {
        @WarrenListener(transactional = false)
        void on(Ordered ordered) {
            calls.names.add("Printer");
        }
    }

    @Factory
    @Requires(property = "mailer", value = "mock")
    static class Mocks {
        @Singleton
        @Replaces(Mailer.class)
        Sender mock() {
            return new Sender() {};
        }

        @Singleton
        WarrenCustomizer settings() {
            return service ->
                    service.publishes(Ordered.class).retries(Ordered.class, Retries.times(1, Duration.ofSeconds(1)));
        }
    }

    @Factory
    @Requires(property = "mailer", value = "factory")
    static class Configured {
        @Singleton
        @Replaces(Mailer.class)
        Mailer configured(Calls calls) {
            return new Stub(calls);
        }
    }

    @ParameterizedTest
    @CsvSource({"subclass, Stub", "interface, Printer", "secondary, Fallback Mailer", "alone, Mailer", "factory, Stub"})
    void only_the_listeners_that_micronaut_keeps_are_called(String mailer, String called) {
        try (var application = start(mailer)) {
            application.getBean(WarrenTester.class).deliver(new Ordered(1));

            assertThat(application.getBean(Calls.class).names).containsExactlyInAnyOrder(called.split(" "));
        }
    }

    @Test
    void the_remaining_listener_keeps_its_handlers_name() {
        try (var application = start("subclass")) {
            var service = application.getBean(WarrenStartup.class).describe(false, false);

            assertThat(service.unwrap(FrameworkHooks.class).participant().toString())
                    .contains("stub.on.post.ordered.v1")
                    .doesNotContain("mailer.on");
        }
    }

    @Test
    void a_factorys_bean_leaves_the_event_without_a_listener() {
        try (var application = start("mock")) {
            assertThatThrownBy(() -> application.getBean(WarrenTester.class).deliver(new Ordered(1)))
                    .hasMessageContaining("no @WarrenListener");
        }
    }

    private static ApplicationContext start(String mailer) {
        return ApplicationContext.run(Map.of("warren.enabled", false, "mailer", mailer));
    }
}
