package dev.warren.internal.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.publish.WireProperties;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ShortStringsTest {

    /** What amqp-client before 5.36 reads for 86 invalid bytes. */
    private static final String MALFORMED = "\uFFFD".repeat(86);

    static Stream<BasicProperties> malformed() {
        return Stream.of(
                        properties().contentType(MALFORMED),
                        properties().contentEncoding(MALFORMED),
                        properties().correlationId(MALFORMED),
                        properties().replyTo(MALFORMED),
                        properties().expiration(MALFORMED),
                        properties().messageId(MALFORMED),
                        properties().type(MALFORMED),
                        properties().userId(MALFORMED),
                        properties().appId(MALFORMED),
                        properties().clusterId(MALFORMED),
                        properties().headers(Map.of(MALFORMED, 1)),
                        properties().headers(Map.of("nested", List.of(Map.of(MALFORMED, 1)))))
                .map(BasicProperties.Builder::build);
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void every_delivery_can_be_stored(BasicProperties received) {
        BasicProperties stored = WireProperties.read(WireProperties.write(delivered(received)));

        assertThat(stored.toString()).contains(MALFORMED.substring(1)).doesNotContain(MALFORMED);
        assertThat(stored.getPriority()).isEqualTo(7);
    }

    @Test
    void an_id_still_shows_that_it_has_lost_bytes() {
        var received = properties().messageId("a".repeat(254) + "\uFFFD").build();

        assertThat(delivered(received).getMessageId()).isEqualTo("a".repeat(252) + "\uFFFD");
    }

    @Test
    void valid_properties_of_the_greatest_length_are_unchanged() {
        var received = properties()
                .correlationId("€".repeat(85))
                .headers(Map.of("a".repeat(255), MALFORMED))
                .build();

        assertThat(delivered(received)).isSameAs(received);
    }

    private static BasicProperties.Builder properties() {
        return new BasicProperties.Builder().priority(7);
    }

    private static BasicProperties delivered(BasicProperties received) {
        return Delivery.stored(received, new byte[0]).properties();
    }
}
