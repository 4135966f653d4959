package dev.warren.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.warren.edge.beans.DatabaseJobs;
import dev.warren.local.TestDatabase;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.payments.storage.Restores;
import io.micronaut.context.ApplicationContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("it listens to a logger of the whole JVM")
@Tag("slow")
class FirstStartIT {

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("dev.warren.payments");

    @Test
    void the_jobs_wait_for_the_migrations() throws Exception {
        var log = new ListAppender<ILoggingEvent>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        LOGGER.addAppender(log);
        try (var stripe = new StripeStandIn();
                var infrastructure = new Infrastructure(TestDatabase.fresh())) {
            var properties = new HashMap<String, Object>(infrastructure.properties());
            properties.putAll(stripe.settings());

            try (var context = ApplicationContext.run(properties)) {
                var job = context.getBean(DatabaseJobs.class)
                        .schedule(Duration.ZERO, context.getBean(Restores.class)::all);
                await().until(job::isDone);

                assertThat(job.get()).isEmpty();
                assertThat(log.list)
                        .filteredOn(it -> it.getLevel() == Level.WARN)
                        .noneMatch(it -> it.getFormattedMessage().contains("does not exist"));
            }
        } finally {
            LOGGER.detachAppender(log);
        }
    }
}
