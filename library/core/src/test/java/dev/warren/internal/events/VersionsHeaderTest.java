package dev.warren.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class VersionsHeaderTest {

    private static Message event(String type, String subject) {
        var properties = new BasicProperties.Builder().type(type).headers(Map.of("cloudEvents:subject", subject));
        return new Message(UUID.randomUUID(), "order.events", type, properties.build(), new byte[0]);
    }

    @Test
    void only_the_versions_of_one_event_about_one_subject_name_each_other() {
        var decided = List.of(
                event("order.placed.v2", "chair"),
                event("order.placed.v1", "chair"),
                event("order.placed.v2", "table"),
                event("order.paid.v1", "chair"));

        var both = List.of("order.placed.v1", "order.placed.v2");
        assertThat(VersionsHeader.addToAll(decided))
                .map(it -> VersionsHeader.read(it.properties()))
                .containsExactly(both, both, List.of(), List.of());
    }

    @Test
    void versions_are_paired_only_if_each_is_sent_equally_often() {
        var decided = List.of(
                event("order.placed.v1", "even"),
                event("order.placed.v2", "even"),
                event("order.placed.v1", "uneven"),
                event("order.placed.v2", "uneven"),
                event("order.placed.v2", "uneven"));

        assertThat(VersionsHeader.addToAll(decided))
                .map(it -> VersionsHeader.isPaired(it.properties()))
                .containsExactly(true, true, false, false, false);
    }
}
