package dev.warren.edge.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.warren.edge.testing.Announced;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@MicronautTest(transactional = false)
class HiddenRoutesTest {

    @Inject
    Announced announced;

    @Inject
    HiddenRoutes routes;

    @Test
    void a_route_that_the_gateway_answers_itself_is_named_once() {
        var log = (Logger) LoggerFactory.getLogger(HiddenRoutes.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        log.addAppender(lines);
        try {
            announced.all().add(Announced.instance("catalog", 1, "/services/{thing}", "/catalog/{thing}"));
            announced.all().add(Announced.instance("catalog", 2, "/services/{thing}"));
            routes.check();
            routes.check();
        } finally {
            log.detachAppender(lines);
        }

        assertThat(lines.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(it -> it.contains("catalog"))
                .singleElement()
                .asString()
                .contains("/services/{thing} of catalog is hidden", "/services/catalog/services/{thing}");
    }
}
