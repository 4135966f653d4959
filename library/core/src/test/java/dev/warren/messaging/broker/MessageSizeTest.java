package dev.warren.messaging.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.LongStringHelper;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("deprecation")
class MessageSizeTest {

    /** What a broker and a client take by default. */
    private static final int FRAME = 131_072;

    /** Ways to have headers that nearly fill a frame. */
    enum Headers {
        ONE_TEXT(headers -> headers.put("note", "n".repeat(130_900))),
        BYTES(headers -> headers.put("note", new byte[130_900])),
        AS_DELIVERED(headers -> headers.put("note", LongStringHelper.asLongString("ü".repeat(65_000)))),
        NO_TEXT(headers -> headers.put("note", LongStringHelper.asLongString(new byte[130_900]))),
        A_TABLE(headers -> headers.put("note", Map.of("n", "n".repeat(130_800)))),
        A_LIST(headers -> headers.put("note", List.of("n".repeat(65_000), "n".repeat(65_000)))),
        MANY_TEXTS(headers -> {
            for (int i = 0; i < 128; i++) {
                headers.put("note-" + i, "n".repeat(1001));
            }
        }),
        THOUSANDS(headers -> {
            for (int i = 0; i < 11_700; i++) {
                headers.put("n" + i, i);
            }
        }),
        OUR_OWN_NAME(headers -> headers.put("warren-history", List.of("n".repeat(130_800))));

        private final Consumer<Map<String, Object>> fill;

        Headers(Consumer<Map<String, Object>> fill) {
            this.fill = fill;
        }
    }

    @ParameterizedTest
    @EnumSource(Headers.class)
    void a_copy_has_room_in_a_frame_for_what_others_add_and_names_what_it_lacks(Headers kind) throws IOException {
        var headers = new HashMap<String, Object>(Map.of("warren-reason", "why", "warren-attempts", 1L));
        kind.fill.accept(headers);
        var properties =
                new BasicProperties.Builder().messageId("m").headers(headers).build();
        var fitting = MessageSize.fitting(properties);
        assertThat(fitting.toFrame(1, 0).size()).isLessThan(FRAME - 3000);
        assertThat(fitting.getMessageId()).isEqualTo("m");
        assertThat(fitting.getHeaders())
                .containsEntry("warren-reason", "why")
                .containsEntry("warren-attempts", 1L)
                .hasEntrySatisfying(
                        MessageSize.CUT_HEADERS,
                        names ->
                                assertThat(names.toString()).startsWith(kind == Headers.OUR_OWN_NAME ? "warren" : "n"));
    }

    @Test
    void headers_that_fit_stay_as_they_are() {
        var properties = new BasicProperties.Builder()
                .headers(Map.of("note", "n".repeat(100_000)))
                .build();
        assertThat(MessageSize.fitting(properties)).isSameAs(properties);
        var none = new BasicProperties();
        assertThat(MessageSize.fitting(none)).isSameAs(none);
    }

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
