package dev.warren.internal.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.broker.MessageTooLargeException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageSizeTest {

    @Test
    void the_largest_message_has_room_in_a_small_heap() {
        var properties = new BasicProperties.Builder()
                .headers(Map.of("note", "n".repeat(126_000)))
                .build();
        byte[] body = new byte[MessageSize.LARGEST_BODY];
        MessageSize.check(properties, body);
        assertThat(MessageSize.of(properties, body)).isLessThan((int) MessageSize.room(64_000_000));
    }

    @Test
    void what_no_broker_takes_is_refused_with_its_size_and_the_limit() {
        var properties = new BasicProperties.Builder().type("order.placed.v1").build();
        MessageSize.check(properties, new byte[MessageSize.LARGEST_BODY]);
        assertThatThrownBy(() -> MessageSize.check(properties, new byte[MessageSize.LARGEST_BODY + 1]))
                .isInstanceOf(MessageTooLargeException.class)
                .hasMessageContainingAll("MESSAGE_TOO_LARGE", "order.placed.v1", "16777217", "16777216");
        var headers = properties
                .builder()
                .headers(Map.of("note", "n".repeat(130_000)))
                .build();
        assertThatThrownBy(() -> MessageSize.check(headers, new byte[0]))
                .isInstanceOf(MessageTooLargeException.class)
                .hasMessageContainingAll("headers of order.placed.v1", "130010");
    }
}
