package dev.warren;

import static dev.warren.TillMessages.TYPE;
import static dev.warren.TillMessages.bytes;
import static dev.warren.TillMessages.read;
import static dev.warren.TillMessages.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.TillMessages.Card;
import dev.warren.TillMessages.Charged;
import dev.warren.TillMessages.Method;
import dev.warren.internal.events.Message;
import dev.warren.internal.starter.DisabledService;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which values a publisher sends, and which it refuses. */
class PublishedValuesTest {
    @Event(TYPE)
    record Noted(String order, Map<String, Object> details, Timestamp at) {}

    @Event(TYPE)
    static class Booked {
        public String order = "A";
        public ZonedDateTime at = ZonedDateTime.parse("2027-01-01T08:00+09:00[Asia/Tokyo]");
    }

    @Event(TYPE)
    record BookedAt(String order, Instant at) {}

    private static Message writeAndConsume(Object event) {
        return write(Warren.service("till").consumes(event.getClass()), event, "json");
    }

    @Test
    void a_publisher_leaves_the_type_of_a_value_to_the_consumers_class() {
        var id = new UUID(1, 2);

        assertThat(read(Noted.class, write(new Noted("A", Map.of("a", id), null))))
                .isEqualTo(new Noted("A", Map.of("a", id.toString()), null));
        assertThat(read(BookedAt.class, write(new Booked())))
                .hasFieldOrPropertyWithValue("at", Instant.parse("2026-12-31T23:00:00Z"));
    }

    @Test
    void a_value_that_would_not_come_back_is_not_published() {
        var fitting = new Noted("A", Map.of("a", List.of(1, "b", true)), Timestamp.from(Instant.ofEpochMilli(1)));

        assertThat(read(Noted.class, writeAndConsume(fitting))).isEqualTo(fitting);
        assertThatThrownBy(() -> writeAndConsume(new Noted("A", Map.of("a", List.of(new UUID(1, 2))), null)))
                .hasMessageContainingAll("field details", "java.util.UUID", "Declare the type");
        assertThatThrownBy(() ->
                        writeAndConsume(new Noted("A", Map.of(), Timestamp.from(Instant.ofEpochSecond(1, 1_000)))))
                .hasMessageContaining("cut to milliseconds");
        assertThatThrownBy(() -> writeAndConsume(new Booked())).hasMessageContaining("would lose its zone");
    }

    @Event(TYPE)
    @JsonInclude(Include.NON_DEFAULT)
    record Sparse(String order, long amount) {}

    @Test
    void a_publisher_that_omits_zeros_says_so() {
        var omitting = new ObjectMapper().setDefaultPropertyInclusion(Include.NON_DEFAULT);
        var byMapper = write(Warren.service("till").json(omitting), new Charged("A", 0), "json");

        assertThat(List.of(byMapper, write(new Sparse("A", 0)))).allSatisfy(it -> {
            assertThat(it.body()).isEqualTo(bytes("{'order':'A'}"));
            assertThat(read(Charged.class, it)).isEqualTo(new Charged("A", 0));
        });
    }

    record Id<T>(String value) {}

    interface Customer {}

    @Event(TYPE)
    record Billed(String order, Id<Customer> customer) {}

    @Test
    void the_argument_of_a_typed_id_need_not_be_readable() {
        var service = new DisabledService(Warren.service("ledger").on(Billed.class, (it, transaction) -> {}));
        var billed = new Billed("A", new Id<>("7"));

        assertThat(service.transmit(billed).event()).isEqualTo(billed);
    }

    static class Pay {
        public String payer = "Ada";
    }

    static class Voucher extends Pay {
        public String code = "TEN";
    }

    @Event(TYPE)
    record Paid(String order, List<Pay> parts, Method method) {}

    @Test
    void a_subclass_is_published_only_if_it_would_be_read_as_itself() {
        assertThatNoException().isThrownBy(() -> write(new Paid("A", List.of(new Pay()), new Card())));
        assertThatThrownBy(() -> write(new Paid("A", List.of(new Pay(), new Voucher()), new Card())))
                .hasMessageContainingAll("Voucher, which would be read as its superclass", "@JsonTypeInfo");
    }
}
