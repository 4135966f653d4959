package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.warren.messaging.outbox.Publisher;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class DelayedErasureIT {

    @Event("workshop.apprentice-erased.v1")
    record ApprenticeErased(UUID apprentice) {}

    @Test
    void a_service_that_schedules_an_erasure_which_it_does_not_consume_is_warned() throws Exception {
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        try (var workshop = new Workshop()) {
            Warren warren = workshop.start(
                    workshop.service().publishes(ApprenticeErased.class).erasesSubjectOn(ApprenticeErased.class));
            var logger = (Logger) LoggerFactory.getLogger(Publisher.class);
            logger.addAppender(logged);
            try {
                warren.transact(it -> warren.publishAt(Instant.now(), it, new ApprenticeErased(UUID.randomUUID())));
            } finally {
                logger.detachAppender(logged);
            }
        }

        assertThat(logged.list)
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(it -> it.contains("workshop.apprentice-erased.v1") && it.contains("erases nothing"));
    }
}
