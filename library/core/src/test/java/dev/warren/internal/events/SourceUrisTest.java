package dev.warren.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceUrisTest {

    @Test
    void only_what_a_uri_cannot_hold_is_quoted() {
        assertThat(SourceUris.quoted("/Bücher-shop_2")).isEqualTo("/Bücher-shop_2");
        assertThat(SourceUris.quoted("/Pet Clinic [100%]")).isEqualTo("/Pet%20Clinic%20%5B100%25%5D");
    }

    @Test
    void an_event_that_an_earlier_release_sent_with_spaces_is_readable() {
        Map<String, Object> headers = Map.of(
                "cloudEvents:specversion", "1.0",
                "cloudEvents:id", "1",
                "cloudEvents:type", "visit.booked.v1",
                "cloudEvents:source", "/Pet Clinic");

        var event = ReceivedEvents.read(
                new BasicProperties.Builder().headers(headers).build(), new byte[0]);

        assertThat(event.getSource().getPath()).isEqualTo("/Pet Clinic");
    }
}
