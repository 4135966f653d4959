package dev.warren.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.warren.events.OrderId;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.payments.storage.Payments;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("it listens to a logger of the whole JVM")
@Tag("slow")
class SecuredShopLogIT {

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("dev.warren.payments");

    @Test
    void the_log_names_the_author_of_an_accepted_refund() throws Exception {
        var log = new ListAppender<ILoggingEvent>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        LOGGER.addAppender(log);
        LOGGER.setLevel(Level.INFO);
        try (var surroundings = new Infrastructure()) {
            RunningService service = surroundings.startSecuredService();
            OrderId order = Infrastructure.newOrder();
            surroundings.requestPayment(order, "pm_card_visa");
            await().until(() -> surroundings.eventsAbout(order).count() == 1);
            String path = "/payments/%s/refunds"
                    .formatted(service.bean(Payments.class)
                            .ofOrder(order.value(), Optional.empty())
                            .orElseThrow()
                            .id());
            String refund = "{\"amount\":{\"amount\":\"%s\",\"currency\":\"EUR\"}}";
            String[] operator = {
                "Authorization", "Bearer " + TestTokens.operator("night shift"), "Idempotency-Key", "once"
            };

            service.client().post(path, refund.formatted("999.00"), operator).problem(409, "CONFLICT");
            service.client().post(path, refund.formatted("1.50"), operator).json(202);
            assertThat(log.list)
                    .map(ILoggingEvent::getFormattedMessage)
                    .filteredOn(it -> it.startsWith("Staff action"))
                    .satisfiesExactly(it -> assertThat(it)
                            .startsWith("Staff action by night shift: a refund of EUR 1.50 (request ")
                            .endsWith(" for order " + order));
        } finally {
            LOGGER.setLevel(null);
            LOGGER.detachAppender(log);
        }
    }
}
