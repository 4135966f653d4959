package dev.warren.messaging.erasure;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.encoding.Cbor;
import java.util.Base64;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** An erasure finds a dead letter only if the id is visible in the stored body. */
class SearchableTest {
    private static final String STRUCTURED = "application/cloudevents+json";
    private static final String DATA = "{\"user\":\"%s\",\"price\":1.10}".formatted(new UUID(1, 2));

    @Test
    void json_in_base64_is_stored_as_the_data_of_its_envelope() {
        Delivery stored = stored(STRUCTURED, envelope("application/vnd.acme+json", DATA.getBytes(UTF_8)));

        assertThat(stored.properties().getContentType()).isEqualTo(STRUCTURED);
        assertThat(stored.body())
                .asString(UTF_8)
                .isEqualTo("{\"datacontenttype\":\"application/vnd.acme+json\",\"data\":" + DATA + "}");
    }

    @Test
    void cbor_in_base64_is_stored_as_json() {
        Delivery stored = stored(STRUCTURED, envelope(Cbor.MEDIA_TYPE, Cbor.encode(DATA.getBytes(UTF_8))));

        assertThat(stored.body()).asString(UTF_8).contains("application/json", new UUID(1, 2).toString());
    }

    @Test
    void json_in_utf_16_is_stored_in_utf_8() {
        Delivery stored = stored("application/vnd.acme+json; charset=UTF-16BE", DATA.getBytes(UTF_16BE));

        assertThat(stored.properties().getContentType()).isEqualTo("application/vnd.acme+json");
        assertThat(stored.body()).asString(UTF_8).isEqualTo(DATA);
    }

    @Test
    void what_cannot_be_decoded_is_stored_as_it_came() {
        for (byte[] body : new byte[][] {
            envelope("image/png", DATA.getBytes(UTF_8)), envelope("text/json", new byte[] {'{'}), {}, {'['}
        }) {
            assertThat(stored(STRUCTURED + "; charset=unknown", body).body()).isSameAs(body);
        }
    }

    private static byte[] envelope(String contentType, byte[] data) {
        return "{\"datacontenttype\":\"%s\",\"data_base64\":\"%s\"}"
                .formatted(contentType, Base64.getEncoder().encodeToString(data))
                .getBytes(UTF_8);
    }

    private static Delivery stored(String contentType, byte[] body) {
        var properties = new BasicProperties.Builder().contentType(contentType).build();
        return Erasures.searchable(new Delivery(null, null, properties, body));
    }
}
