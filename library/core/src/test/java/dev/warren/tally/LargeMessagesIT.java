package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.MessageProperties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More waits in the queue than a service has memory for. */
@Tag("slow")
class LargeMessagesIT {

    private static final int MESSAGES = 34;

    @Test
    void large_messages_that_wait_at_the_start_end_no_service_and_are_all_handled() throws Exception {
        var tally = TallyWorld.aTally();
        try (var world = new TallyWorld()) {
            for (int i = 0; i < MESSAGES; i++) {
                var properties = MessageProperties.PERSISTENT_BASIC
                        .builder()
                        .messageId("large " + i)
                        .build();
                world.wire.publish("asker.events", TallyWorld.ASKED, properties, new byte[Infrastructure.LARGEST_BODY]);
            }
            world.ask(tally, 1);
            try (var service = TallyProcess.start(world.surroundings, "-Xmx64m", "-XX:+ExitOnOutOfMemoryError")) {
                await().untilAsserted(() -> assertThat(world.wire.ready(TallyService.TALLY.deadQueue()))
                        .isEqualTo(MESSAGES));
                world.awaitAccountsInOrder();
            }
            world.assertQueueIsEmpty();
        }
    }
}
