package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Traffic.Poison;
import dev.warren.system.http.Edge;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Its audits read the whole shared rig, so they also check what all earlier classes have left. */
@ExtendWith(SharedRig.class)
@Order(SharedRig.AFTER_AUDITS)
@Tag("slow")
class ParkedMessageIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void a_parked_message_is_a_violation_until_it_is_known_to_be_poison(Rig rig) throws Exception {
        String id = UUID.randomUUID().toString();
        try (var connection = rig.broker().administrator().newConnection("poison");
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            channel.basicPublish(
                    "order.events",
                    "order.placed.v2",
                    new BasicProperties.Builder().messageId(id).build(),
                    "no JSON".getBytes(StandardCharsets.UTF_8));
            channel.waitForConfirmsOrDie(SOON.toMillis());
        }

        String parked = "select count(*) from dead_letters where message_id = '%s'".formatted(id);
        await().atMost(SOON).until(() -> rig.live().count("user-service", parked) > 0);

        assertThat(Audit.violations(rig)).singleElement().satisfies(violation -> {
            assertThat(violation.invariant()).isEqualTo(Invariant.I12);
            assertThat(violation.which()).isEqualTo(id);
        });
        assertThat(Audit.violations(rig, new Poison("user-service", id))).isEmpty();
        giveUp(rig.edge("user-service"));
    }

    /** Whoever looks at the page next finds no alarm. */
    private static void giveUp(Edge service) throws IOException {
        for (var letter : service.get("/dead-letters").expect(200).get("items")) {
            service.delete("/dead-letters/%s?reason=poison"
                            .formatted(letter.get("id").asText()))
                    .expect(200);
        }
    }
}
