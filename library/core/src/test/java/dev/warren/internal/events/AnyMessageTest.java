package dev.warren.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.LongStringHelper;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** Whatever somebody publishes is an event or refused as none: anything else that is thrown would be taken for a failure of the service. */
@Tag("slow")
class AnyMessageTest {

    private static final String STRUCTURED =
            "{\"specversion\":\"1.0\",\"id\":\"0193f5a0-0000-7000-8000-0000000000ff\",\"source\":\"/greeter\","
                    + "\"type\":\"greeter.greeted.v1\",\"time\":\"2025-12-18T07:30:00Z\",\"sequence\":\"3\",\"data\":{}}";

    private final EventMessages<Greeting> guest = new EventMessages<>(Greeting.GUEST, Greeting.CONTRACT);

    @Property(tries = 3_000, seed = "1")
    void any_headers_make_an_event_or_none(
            @ForAll("headers") Map<String, Object> headers, @ForAll("contentTypes") String contentType) {
        isReadOrRefused(
                new BasicProperties.Builder()
                        .headers(headers)
                        .contentType(contentType)
                        .build(),
                new byte[] {'7'});
    }

    @Property(tries = 3_000, seed = "1")
    void a_mangled_document_makes_an_event_or_none(
            @ForAll("snippets") String snippet,
            @ForAll @IntRange(max = 230) int from,
            @ForAll @IntRange(max = 12) int cut) {
        int start = Math.min(from, STRUCTURED.length());
        int end = Math.min(start + cut, STRUCTURED.length());
        String mangled = STRUCTURED.substring(0, start) + snippet + STRUCTURED.substring(end);
        isReadOrRefused(
                new BasicProperties.Builder()
                        .contentType("application/cloudevents+json")
                        .build(),
                mangled.getBytes(StandardCharsets.UTF_8));
    }

    private void isReadOrRefused(BasicProperties properties, byte[] body) {
        try {
            assertThat(guest.read(properties, body).type()).isEqualTo(Greeting.TYPE);
        } catch (UnreadableMessageException refused) {
            assertThat(refused).message().isNotBlank().doesNotContain("[B@");
        }
        assertThat(Traces.of(properties)).isNotNull();
    }

    @Provide
    Arbitrary<Map<String, Object>> headers() {
        var names = Arbitraries.of(
                        "specversion",
                        "id",
                        "source",
                        "type",
                        "subject",
                        "time",
                        "dataschema",
                        "sequence",
                        "datacontenttype",
                        "Odd-One",
                        "",
                        "x")
                .flatMap(name -> Arbitraries.of("cloudEvents:", "cloudEvents_").map(prefix -> prefix + name));
        var texts = Arbitraries.of(
                "1.0",
                "0193f5a0-0000-7000-8000-0000000000ff",
                "/x",
                Greeting.TYPE,
                "2025-12-18T07:30:00+01:00",
                "3",
                "%%",
                "",
                "\0");
        Arbitrary<Object> values = Arbitraries.oneOf(
                texts.map(LongStringHelper::asLongString),
                texts.map(text -> text.getBytes(StandardCharsets.UTF_8)),
                Arbitraries.of(
                        3, 3L, (short) 3, true, 1.5, new BigDecimal("3.0"), new Date(0), List.of(1), Map.of("a", 1)));
        // Half of them are good but for what is thrown in.
        return Arbitraries.maps(names, values)
                .ofMaxSize(6)
                .flatMap(odd -> Arbitraries.of(true, false).map(good -> {
                    var all = new HashMap<String, Object>();
                    if (good) {
                        all.putAll(Map.of(
                                "cloudEvents:specversion", "1.0",
                                "cloudEvents:id", "0193f5a0-0000-7000-8000-0000000000ff",
                                "cloudEvents:source", "/x",
                                "cloudEvents:type", Greeting.TYPE,
                                "cloudEvents:sequence", "3"));
                    }
                    all.putAll(odd);
                    return all;
                }));
    }

    @Provide
    Arbitrary<String> contentTypes() {
        return Arbitraries.of(
                        "application/json",
                        "application/json;charset=utf-8",
                        "application/cloudevents+json",
                        "text/plain",
                        "")
                .injectNull(0.1);
    }

    @Provide
    Arbitrary<String> snippets() {
        return Arbitraries.of(
                "",
                "null",
                "\"",
                "{",
                "}",
                "[",
                ",",
                ":",
                "0.3",
                "\\",
                "\u0000",
                "\uFEFF",
                "1e999",
                "\"data_base64\":\"!\",");
    }
}
