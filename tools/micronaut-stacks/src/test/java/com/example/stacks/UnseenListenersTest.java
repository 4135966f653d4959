package com.example.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Event;
import dev.warren.micronaut.WarrenListener;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each invalid listener is in a separate package, which only its test case adds to the application. */
public class UnseenListenersTest {
    private static final Map<String, Object> DISABLED = Map.of("warren.enabled", false);

    @Event("unseen.placed.v1")
    public record Placed(String item) {}

    abstract static class Base {
        @WarrenListener
        void on(Placed placed) {}
    }

    @Singleton
    @Requires(env = "never")
    static class SwitchedOff extends Base {}

    @ParameterizedTest
    @CsvSource({
        "unscoped.app, Packer.pack: its class is not a bean",
        "inheriting.app, Smtp.mail: its class is not a bean",
        "statics.app, Counter.count: it is static"
    })
    void a_listener_that_would_never_be_called_stops_the_start(String within, String reason) {
        try (var application = ApplicationContext.builder(DISABLED).packages(within).build()) {
            assertThatThrownBy(application::start).hasMessageContaining(reason);
        }
    }

    @Test
    void a_listener_whose_bean_is_switched_off_does_not() {
        try (var application = ApplicationContext.run(DISABLED)) {
            assertThat(application.containsBean(Base.class)).isFalse();
        }
    }
}
