package dev.warren;

import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class UnconsumedQueuesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    UnconsumedQueuesIT() throws Exception {}

    private WarrenBuilder service() {
        return workshop.service().set("messaging.health.stall-threshold", Duration.ofSeconds(1));
    }

    private WarrenBuilder worker() {
        return service().on(Step.class, (step, transaction) -> store(transaction, "step " + step.number()));
    }

    @Test
    void an_instance_that_only_publishes_leaves_the_work_and_reports_it_until_it_is_taken() throws Exception {
        try (var broker = new BrokerSetup(workshop.vhost)) {
            Channel channel = broker.channel();
            channel.queueDeclare("legacy", true, false, false, null);
            channel.queueDeclare("workshop.handler.unrecorded.events", true, false, false, null);
            Warren first = workshop.start(worker().handler("audit", Job.class, it -> it.transactional((job, tx) -> {}))
                    .handler("notes", Note.class, it -> it.queues("legacy").transactional((note, tx) -> {})));
            await().until(() ->
                    workshop.texts("select queue from warren_queues").contains("legacy"));
            first.close();

            Warren web = workshop.start(service()
                    .set(
                            "messaging.management-uri",
                            List.of(workshop.vhost.admin().uri())));
            workshop.publish(new Step("a", 1), new Step("a", 2), new Job("unaudited"));
            channel.basicPublish("", "legacy", null, new byte[0]);
            channel.basicPublish("", "workshop.handler.unrecorded.events", null, new byte[0]);

            await().untilAsserted(() -> assertThat(web.health().get("unconsumed"))
                    .asString()
                    .contains(
                            "workshop.events has 2 messages",
                            "workshop.handler.audit.events has 1",
                            "workshop.handler.unrecorded.events has 1",
                            "legacy has 1"));
            assertThat(web.isReady()).isTrue();
            assertThat(workshop.texts("select type from ordered_types")).hasSize(1);

            workshop.start(worker());
            await().until(() -> workshop.done().equals(List.of("step 1", "step 2")));
            channel.queuePurge("legacy");
            channel.queueDelete("workshop.handler.audit.events");
            channel.queueDelete("workshop.handler.unrecorded.events");
            await().until(() -> !web.health().containsKey("unconsumed"));
            await().until(() ->
                    !workshop.texts("select queue from warren_queues").contains("workshop.handler.audit.events"));
        }
    }
}
