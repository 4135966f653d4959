package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BrokerWatchdogIT {
    private final List<String> reports = new CopyOnWriteArrayList<>();

    @Test
    void a_broker_that_has_exited_or_stays_in_an_alarm_is_reported_and_works_again_with_its_data() {
        TestTool.RABBITMQ.orLeaveOut();
        RabbitInstallation installation = RabbitInstallation.find().orElseThrow();
        RabbitNode node = TestBroker.dedicatedNode();
        node.admin().createVhost("earlier");
        var watchdog = new BrokerWatchdog(node, installation, reports::add);
        try {
            watchdog.check();
            assertThat(reports).isEmpty();

            node.control(installation, "set_vm_memory_high_watermark", "absolute", "1");
            await().until(() ->
                    BrokerWatchdog.fault(node.admin(), node.amqpPort()).isPresent());
            for (int i = 1; i < BrokerWatchdog.FAILED_CHECKS; i++) {
                watchdog.check();
            }
            assertThat(reports).isEmpty();
            watchdog.check();
            assertThat(reports)
                    .singleElement()
                    .asString()
                    .startsWith("SHARED_BROKER_BROKEN: ")
                    .contains("alarm");
            awaitUsable(node);

            node.kill();
            watchdog.start(Duration.ofSeconds(1));
            awaitUsable(node);
            assertThat(reports.get(1)).contains("its process has exited");
            assertThat(node.admin().get("vhosts").findValuesAsText("name")).contains("earlier");
        } finally {
            watchdog.close();
            node.kill();
        }
    }

    private static void awaitUsable(RabbitNode node) {
        await().until(() -> BrokerWatchdog.fault(node.admin(), node.amqpPort()).isEmpty());
    }
}
