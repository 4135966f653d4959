package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.messaging.PublishedEvent;
import io.opentelemetry.api.trace.SpanContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which classes can be events, and which declarations are rejected before anything starts. */
class EventModelTest {

    @Event("owner.registered.v1")
    public static class OwnerRegistered {
        private static final long serialVersionUID = 1;
        private long id;
        private String name = "";

        public long getId() {
            return id;
        }

        public String getName() {
            return name;
        }
    }

    @Event(value = "visit.booked.v1", subject = "pet", plainSubject = true)
    record VisitBooked(int room, String pet) {}

    @Event(value = "visit.paid.v1", subject = "animal")
    record Misspelled(String pet) {}

    @Event(value = "visit.stepped.v1", ordered = true)
    record Step(String pet) {}

    record Foreign(String note, UUID account) {}

    private static Message message(WarrenBuilder service, Object event) {
        return new EventMessages<>(service.participant(), service.contract())
                .write(new PublishedEvent(event, 1, Instant.EPOCH), null, SpanContext.getInvalid());
    }

    private static Object header(Message message, String name) {
        return message.properties().getHeaders().get(name);
    }

    private static WarrenBuilder clinic() {
        return Warren.service("clinic");
    }

    @Test
    void a_bean_class_is_an_event_about_its_first_field() {
        var service = clinic().publishes(OwnerRegistered.class);
        var owner = new OwnerRegistered();
        owner.id = 7;
        owner.name = "Ada";

        Message message = message(service, owner);

        assertThat(service.contract().read("owner.registered.v1", message.body()))
                .usingRecursiveComparison()
                .isEqualTo(owner);
        assertThat(header(message, "cloudEvents:subject"))
                .isEqualTo(UUID.nameUUIDFromBytes(new byte[] {'7'}).toString());
    }

    @Test
    void a_named_plain_subject_is_sent_as_it_is() {
        Message message = message(clinic().publishes(VisitBooked.class), new VisitBooked(3, "Rex"));

        assertThat(header(message, "cloudEvents:subject")).isEqualTo("Rex");
    }

    @Test
    void a_subject_that_is_no_property_is_rejected_with_the_choices() {
        assertThatThrownBy(() -> clinic().publishes(Misspelled.class).contract())
                .hasMessageContainingAll("Misspelled", "[pet]", "animal");
    }

    @Test
    void a_class_without_an_annotation_is_named_on_the_builder() {
        var account = UUID.randomUUID();
        var service = clinic().publishes(Foreign.class)
                .event(Foreign.class, "account.noted.v1", event -> event.subject(Foreign::account));

        Message message = message(service, new Foreign("late", account));

        assertThat(message.routingKey()).isEqualTo("account.noted.v1");
        assertThat(header(message, "cloudEvents:subject")).isEqualTo(account.toString());
        assertThatThrownBy(() -> clinic().event(Foreign.class, "Noted")).hasMessageContaining("order.placed.v1");
    }

    @Test
    void each_prefix_has_its_exchange_and_the_user_may_write_to_all_of_them() throws Exception {
        var service = clinic().publishes(OwnerRegistered.class, VisitBooked.class)
                .event(Foreign.class, "account.noted.v1")
                .publishes(Foreign.class, to -> to.exchange("legacy(1)"))
                .consumes(Foreign.class, from -> from.queue("legacy.notes"));

        var definitions = new ObjectMapper().readTree(service.definitions("/"));

        assertThat(message(service, new OwnerRegistered()).exchange()).isEqualTo("owner.events");
        assertThat(message(service, new VisitBooked(1, "Rex")).exchange()).isEqualTo("visit.events");
        assertThat(List.of("owner.events", "visit.events", "legacy(1)"))
                .allMatch(
                        it -> it.matches(definitions.at("/permissions/0/write").asText()));
        assertThat("legacy.notes").matches(definitions.at("/permissions/0/read").asText());
        assertThat(definitions.findValuesAsText("name")).doesNotContain("legacy(1)", "legacy.notes", "account.events");
        assertThat(service.asyncApi()).contains("publishes.owner.registered.v1", "publishes.visit.booked.v1");
    }

    @Test
    void a_codec_replaces_the_default_mapper() {
        var service = clinic().publishes(VisitBooked.class).codec(new EventCodec() {
            @Override
            public byte[] write(Object event) {
                return "{}".getBytes(StandardCharsets.UTF_8);
            }

            @Override
            public <T> T read(byte[] json, Class<T> type) throws IOException {
                throw new IOException("no pet");
            }
        });

        assertThat(message(service, new VisitBooked(3, "Rex")).body())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{}");
        assertThatThrownBy(() -> service.contract().read("visit.booked.v1", new byte[0]))
                .hasMessage("visit.booked.v1 cannot be deserialized as VisitBooked: no pet");
    }

    @Test
    void contradictory_routes_are_rejected_with_the_remedy() {
        assertThatThrownBy(() -> clinic().publishes(VisitBooked.class, to -> to.routingKey("booked")))
                .hasMessageContaining("Call exchange(…)");
        assertThatThrownBy(() -> clinic().publishes(VisitBooked.class, to -> to.header("CC", "x")))
                .hasMessageContaining("reserved");
        assertThatThrownBy(() ->
                        clinic().publishes(Step.class, to -> to.exchange("x")).participant())
                .hasMessageContaining("plain JSON messages carry no order");
        assertThatThrownBy(() -> clinic().publishes(VisitBooked.class, to -> to.exchange("x"))
                        .on(VisitBooked.class, (visit, transaction) -> {})
                        .participant())
                .hasMessageContaining("would never receive it");
        assertThatThrownBy(() -> clinic().consumes(VisitBooked.class, SourceBuilder::atLeastOnce)
                        .participant())
                .hasMessageContaining("exactly one of queue(…) and exchange(…)");
        assertThatThrownBy(() -> clinic().consumes(VisitBooked.class, from -> from.queue("q"))
                        .consumes(OwnerRegistered.class, from -> from.queue("q").type("Owner"))
                        .participant())
                .hasMessageContaining("Distinguish them");
    }

    @Test
    void a_routing_key_that_the_broker_would_refuse_fails_the_publishing_call() {
        var service =
                clinic().publishes(VisitBooked.class, to -> to.exchange("x").routingKey(VisitBooked::pet));

        assertThatThrownBy(() -> message(service, new VisitBooked(1, "ü".repeat(128))))
                .hasMessageContaining("at most 255 bytes");
    }

    @Test
    void upcasts_and_erasures_that_cannot_work_are_rejected() {
        var upcasting = clinic().upcast(Step.class, VisitBooked.class, step -> new VisitBooked(0, step.pet()));

        assertThatThrownBy(() -> upcasting.upcast(VisitBooked.class, Step.class, visit -> new Step(visit.pet())))
                .hasMessageContaining("leads to a newer version");
        assertThatThrownBy(upcasting::start).hasMessageContaining("has no handler for [visit.booked.v1]");
        assertThatThrownBy(() ->
                        upcasting.on(Step.class, (step, transaction) -> {}).start())
                .hasMessageContaining("would never be called");
        assertThatThrownBy(() -> clinic().erasesSubjectOn(Step.class).start())
                .hasMessageContaining("would never erase a subject");
    }
}
