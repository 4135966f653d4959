package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.warren.Event;
import dev.warren.micronaut.ReplacedListenersTest.Calls;
import dev.warren.micronaut.ReplacedListenersTest.Mailer;
import dev.warren.micronaut.ReplacedListenersTest.Ordered;
import dev.warren.micronaut.ReplacedListenersTest.Sender;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.EachBean;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Primary;
import io.micronaut.context.annotation.Prototype;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Isolated
class UncalledListenersTest {

    @Singleton
    @Replaces(Mailer.class)
    @Requires(property = "mailer", value = "decorator")
    record Decorator(Mailer mailer) implements Sender {}

    @Singleton
    @Primary
    @Requires(property = "mailer", value = "primary")
    record PrimaryDecorator(Mailer mailer) implements Sender {}

    @Singleton
    @Requires(property = "archive")
    static class Archive {
        @WarrenListener(name = "archive", transactional = false)
        void on(Ordered ordered) {}
    }

    @Singleton
    @Requires(property = "archive")
    static class Fax implements Sender {
        @WarrenListener(name = "fax", transactional = false)
        void on(Faxed faxed) {}
    }

    @Singleton
    @Replaces(Fax.class)
    @Requires(property = "archive")
    @Requires(property = "mailer", value = "interface")
    static class Scanner implements Sender {
        @WarrenListener(name = "scanner", transactional = false)
        void on(Faxed faxed) {}
    }

    @Event("post.faxed.v1")
    record Faxed(int order) {}

    record Region() {}

    @EachBean(Region.class)
    @Requires(property = "mailer", value = "each")
    static class Regional {
        @WarrenListener(name = "regional", transactional = false)
        void on(Ordered ordered) {}
    }

    @Factory
    static class Beans {
        @Singleton
        @Requires(property = "mailer", value = "second")
        Mailer second(Calls calls) {
            return new Mailer(calls);
        }

        @Prototype
        @Replaces(Mailer.class)
        @Requires(property = "mailer", value = "prototype")
        Mailer prototype(Calls calls) {
            return new Mailer(calls);
        }

        @Singleton
        @Named("north")
        Region north() {
            return new Region();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "decorator, $Mailer does not get, @Primary",
        "second, $Beans creates a bean, @Replaces(Mailer.class)",
        "prototype, as with @MockBean, @Replaces(Mailer.class)",
        "each, $Regional has @EachBean, List<Regional>"
    })
    void a_bean_that_misses_its_events_is_named_with_a_remedy(String mailer, String cause, String remedy) {
        assertThat(warnings(mailer)).singleElement().asString().contains(cause, remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"primary", "factory", "subclass", "interface"})
    void a_listener_that_is_kept_or_taken_over_causes_no_warning(String mailer) {
        assertThat(warnings(mailer)).isEmpty();
    }

    private static List<String> warnings(String mailer) {
        var logger = (Logger) LoggerFactory.getLogger(ListenerMethods.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        try {
            ApplicationContext.run(Map.of("warren.enabled", false, "mailer", mailer, "archive", true))
                    .close();
            return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        } finally {
            logger.detachAppender(log);
        }
    }
}
