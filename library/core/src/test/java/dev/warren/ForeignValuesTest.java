package dev.warren;

import static dev.warren.TillMessages.TYPE;
import static dev.warren.TillMessages.bytes;
import static dev.warren.TillMessages.published;
import static dev.warren.TillMessages.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.TillMessages.Charged;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.PlainMessages;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of messages that another client has put into an existing queue. */
class ForeignValuesTest {
    private static Object readForeign(String json) {
        return readForeign(Charged.class, null, json);
    }

    private static <E> Object readForeign(Class<E> type, @Nullable String contentType, String json) {
        var consumer = Warren.service("ledger")
                .consumes(type, from -> from.queue("charges"))
                .on(type, (it, transaction) -> {});
        var messages = new EventMessages<>(consumer.participant(), consumer.contract());
        var properties = new BasicProperties.Builder()
                .messageId("1")
                .contentType(contentType)
                .build();
        Delivery delivery =
                messages.identified(PlainMessages.from("charges", Delivery.stored(properties, bytes(json))));
        return messages.read(delivery.properties(), delivery.body()).event();
    }

    @Test
    void a_key_may_be_repeated_only_with_the_same_value() {
        assertThat(readForeign("{'amount':5,'amount':5,'order':'A'}")).isEqualTo(new Charged("A", 5));
        assertThatThrownBy(() -> readForeign("{'amount':5,'amount':6,'order':'A'}"))
                .hasMessageContaining("two values for one key");
    }

    @Test
    void a_foreign_publisher_may_omit_zeros_but_not_every_field() {
        assertThat(readForeign("{'till':7,'order':'A'}")).isEqualTo(new Charged("A", 0));
        assertThatThrownBy(() -> readForeign("{'order':'A','amount':19.99}")).hasMessageContaining("would lose digits");
        assertThatThrownBy(() -> readForeign("{'data':{'order':'A','amount':5}}"))
                .hasMessageContaining("none of the fields of Charged");
    }

    @Event(TYPE)
    record TillVisit(String id, String order) {}

    @Event(TYPE)
    record TillUpload(String id, String order, Map<String, Object> data) {}

    @Event(TYPE)
    record TillEnvelope(String id, TillVisit data) {}

    @Event(TYPE)
    record TillAttributes(String source, @Nullable String subject) {}

    @ParameterizedTest
    @ValueSource(strings = {"application/cloudevents+json", "application/json"})
    void a_structured_cloud_event_from_an_existing_queue_needs_a_class_for_its_envelope(String contentType) {
        String json = "{'specversion':'1.0','id':'1','source':'/till','type':'visit','data':{'id':'7','order':'A'}}";

        assertThatThrownBy(() -> readForeign(TillVisit.class, contentType, json))
                .hasMessageContaining("Envelope(String specversion, TillVisit data)");
        assertThatThrownBy(() -> readForeign(TillUpload.class, contentType, json))
                .hasMessageContaining("structured CloudEvent");
        assertThat(readForeign(TillEnvelope.class, contentType, json))
                .isEqualTo(new TillEnvelope("1", new TillVisit("7", "A")));
        assertThat(readForeign(TillAttributes.class, contentType, json)).isEqualTo(new TillAttributes("/till", null));
    }

    @Test
    void a_foreign_message_that_an_earlier_release_has_stored_is_read_as_before() {
        var stored = published().builder().appId(null).headers(Map.of("warren-plain-json", true));

        assertThat(read(Charged.class, stored.build(), bytes("{'order':'A','amount':null}")))
                .isEqualTo(new Charged("A", 0));
    }
}
