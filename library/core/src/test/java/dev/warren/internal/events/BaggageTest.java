package dev.warren.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.baggage.Baggage;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BaggageTest {

    private static final String PARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    /** By way of a table, as for a deadline. */
    private static Map<String, String> passedOn(String name, String value) {
        var step = Traces.next(Traces.read(Map.of("traceparent", PARENT, name, value)::get));
        var headers = new HashMap<String, String>();
        Traces.write(Traces.parse(Traces.stored(step)), headers::put);
        assertThat(headers).containsEntry("traceparent", Traces.header(step));
        return headers;
    }

    @Test
    void without_any_nothing_more_is_sent_or_stored() {
        assertThat(passedOn("baggage", "")).containsOnlyKeys("traceparent");
        assertThat(Traces.stored(Traces.parse(PARENT))).isEqualTo(PARENT);
    }

    @Test
    void what_is_malformed_is_left_out_and_the_rest_goes_on_as_it_came() {
        assertThat(passedOn("baggage", "a = 1 ; p=q, nonsense,=2,n=\0,b=%C3%A4,c=x\r\ny"))
                .containsEntry("baggage", "a=1;p=q,b=%C3%A4");
        assertThat(passedOn("tracestate", "b=x y, a=1")).containsEntry("tracestate", "b=x y,a=1");
        assertThat(passedOn("tracestate", "NO=1")).containsOnlyKeys("traceparent");
    }

    @Test
    void members_beyond_the_limits_are_left_out_whole() {
        String many = IntStream.range(0, 70).mapToObj(i -> "k" + i + "=v").collect(Collectors.joining(","));
        assertThat(passedOn("baggage", many).get("baggage")).endsWith(",k63=v");
        assertThat(passedOn("tracestate", many).get("tracestate")).endsWith(",k31=v");
        assertThat(passedOn("baggage", "a=" + "x".repeat(8190) + ",b=1").get("baggage"))
                .hasSize(8192);
        assertThat(passedOn("baggage", "a=" + "x".repeat(8191) + ",b=1")).containsEntry("baggage", "b=1");
    }

    @Test
    void a_value_that_cannot_be_decoded_fails_nothing() {
        try (var inTrace = Traces.span(Traces.read(Map.of("baggage", "a=%C3%A4,b=%z")::get))
                .makeCurrent()) {
            assertThat(Baggage.current().getEntryValue("a")).isEqualTo("ä");
        }
    }
}
