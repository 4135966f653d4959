package dev.warren.system.replay;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.Workload;
import dev.warren.local.errors.LocalException;
import dev.warren.local.fixtures.Flow;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A recorded flow that somebody has opened and saved again is the same flow, or the line and the reason are told. */
@Tag("slow")
class SavedFileTest {

    private static final String FLOW = Flow.all().getFirst().events().stream()
            .map(event -> event.toString()
                    .replace("\"data\":{", "\"data\":{\"note\":\"Žofie 🐇\",")
                    .replace(".000Z", "Z"))
            .collect(Collectors.joining("\n", "", "\n"));
    private static final Pattern ID = Pattern.compile("\"[0-9a-f]{8}-[0-9a-f-]{27}\"");

    private static final String EVENT = """
            {"specversion":"1.0","id":"019df200-5008-7824-9764-251b6da0f88e","source":"/user-service",\
            "type":"points.credited.v1","subject":"019df200-5000-73c0-a4ea-6bb657efb7f0",\
            "time":"2026-05-04T08:00:00.008Z","datacontenttype":"application/json",\
            "correlationid":"019df200-5000-73c0-a4ea-6bb657efb7f0","sequence":"1",\
            "traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01","data":{"amount":"64.40"}}
            """;

    @TempDir
    private Path folder;

    static Stream<Arguments> ways() {
        return Stream.of(
                way("with a byte-order mark", "\uFEFF" + FLOW, UTF_8),
                way("in UTF-16 with a byte-order mark", "\uFEFF" + FLOW, UTF_16LE),
                way("in big-endian UTF-16 with a byte-order mark", "\uFEFF" + FLOW, UTF_16BE),
                way("with the line ends of Windows", FLOW.replace("\n", "\r\n"), UTF_8),
                way("with the line ends of an old Mac", FLOW.replace("\n", "\r"), UTF_8),
                way("with empty lines", "\n\n" + FLOW.replace("\n", "\n \t\n") + "\n\n", UTF_8),
                way("without a line end", FLOW.stripTrailing(), UTF_8),
                way("with blanks around the lines", FLOW.replaceAll("(?m)^|$", " "), UTF_8),
                way("with a comma behind each line", FLOW.replace("\n", ",\n"), UTF_8),
                way("as a list over many lines", "[\n" + FLOW.strip().replace("\n", ",\n") + "\n]", UTF_8),
                way("as a list on one line", "[" + FLOW.strip().replace("\n", ",") + "]", UTF_8),
                way(
                        "with ids in upper case",
                        ID.matcher(FLOW).replaceAll(id -> id.group().toUpperCase()),
                        UTF_8),
                way("with a comma too many within an event", FLOW.replaceAll("}(?=[\n}])", ",}"), UTF_8),
                way(
                        "with times as people write them",
                        FLOW.replaceAll("(\"time\":\"[^\"T]+)T([^\"]+)Z", "$1 $2+00:00"),
                        UTF_8),
                way("with events over several lines", FLOW.replace(",\"", ",\n  \""), UTF_8),
                way("put together from two", "\uFEFF" + FLOW.replaceFirst("\n", "\n\uFEFF"), UTF_8));
    }

    private static Arguments way(String how, String text, Charset encoding) {
        return Arguments.of(how, text.getBytes(encoding));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ways")
    void it_is_the_same_flow(String how, byte[] saved) throws IOException {
        assertThat(read(saved)).isEqualTo(read(FLOW.getBytes(UTF_8))).isNotEmpty();
    }

    static Stream<Arguments> mistakes() {
        String cut = FLOW.substring(0, FLOW.stripTrailing().length() - 20);
        int last = (int) FLOW.lines().count();
        return Stream.of(
                Arguments.of("FILE_EMPTY", "", UTF_8),
                Arguments.of("FILE_EMPTY", "\uFEFF\r\n", UTF_16LE),
                Arguments.of("FILE_EMPTY", "[\n]", UTF_8),
                Arguments.of("line " + last + " of .* The file is truncated", cut, UTF_8),
                Arguments.of("line 1 of .* a closing brace is missing", FLOW.replaceFirst("}\n", "\n"), UTF_8),
                Arguments.of(
                        "line 1 of .* from a spreadsheet program",
                        "\"" + FLOW.replace("\"", "\"\"").replace("\n", "\"\n\""),
                        UTF_8),
                Arguments.of("line 1 of .* not UTF-8 text", FLOW, Charset.forName("windows-1250")),
                Arguments.of("line 1 of .* not UTF-8 text", FLOW, UTF_16LE),
                Arguments.of("line 1 of .* not UTF-8 text", FLOW, UTF_16BE),
                Arguments.of(
                        "line 1 of .* id must be 1 to 255 bytes",
                        FLOW.replace("\"id\":\"", "\"id\":\"" + "0".repeat(255)),
                        UTF_8),
                Arguments.of(
                        "line 1 of .* dead letter: \\$.orderId",
                        FLOW.replaceFirst("\"orderId\":\"", "\"orderId\":\"x"),
                        UTF_8),
                Arguments.of("line 1 of .* not a structured-mode CloudEvent", "id;type;source\n" + FLOW, UTF_8),
                Arguments.of("line 2 of .* not a structured-mode CloudEvent", EVENT + "7", UTF_8),
                Arguments.of("line 2 of .* not a structured-mode CloudEvent", EVENT + "{\"id\":\"1\"}", UTF_8),
                Arguments.of("line 2 of .* not a structured-mode CloudEvent", EVENT + EVENT.strip() + EVENT, UTF_8),
                Arguments.of("line 2 of .*", EVENT + EVENT.replace("2026-05-04T", "today "), UTF_8));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void what_cannot_be_understood_is_named(String reason, String text, Charset encoding) {
        assertThatExceptionOfType(LocalException.class)
                .isThrownBy(() -> read(text.replace("🐇", "").getBytes(encoding)))
                .withMessageMatching("(?s).*" + reason + ".*")
                .withMessageContaining("flow.jsonl");
    }

    @Test
    void a_folder_is_none_and_what_is_not_there_is_named() {
        assertThatExceptionOfType(LocalException.class)
                .isThrownBy(() -> new FileSource(folder).each(told -> {}))
                .withMessageContaining("is a folder");
        assertThatExceptionOfType(LocalException.class)
                .isThrownBy(() -> new FileSource(folder.resolve("none.jsonl")).each(told -> {}))
                .withMessageMatching("NO_SUCH_FILE.*none.jsonl");
    }

    @Test
    void an_event_in_structured_form_is_a_message_in_binary_form() throws IOException {
        assertThat(told((EVENT + "\n" + EVENT).getBytes(UTF_8))).hasSize(2).allSatisfy(told -> {
            assertThat(told.type()).isEqualTo("points.credited.v1");
            assertThat(told.at()).contains(Instant.parse("2026-05-04T08:00:00.008Z"));
            assertThat(new String(told.body(), StandardCharsets.UTF_8)).isEqualTo("{\"amount\":\"64.40\"}");
            var properties = told.properties();
            assertThat(properties.getMessageId()).isEqualTo("019df200-5008-7824-9764-251b6da0f88e");
            assertThat(properties.getAppId()).isEqualTo("user-service");
            assertThat(properties.getCorrelationId()).isEqualTo("019df200-5000-73c0-a4ea-6bb657efb7f0");
            assertThat(properties.getContentType()).isEqualTo("application/json");
            assertThat(properties.getHeaders())
                    .containsEntry("cloudEvents:specversion", "1.0")
                    .containsEntry("cloudEvents:sequence", "1")
                    .containsEntry("cloudEvents:subject", "019df200-5000-73c0-a4ea-6bb657efb7f0")
                    .containsEntry("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")
                    .doesNotContainKeys("cloudEvents:data", "cloudEvents:datacontenttype");
        });
    }

    @Test
    void a_number_is_as_exact_as_it_was_said() throws IOException {
        String said = "{\"amount\":0.12345678901234567890123}";
        assertThat(told(EVENT.replace("{\"amount\":\"64.40\"}", said).getBytes(UTF_8)))
                .singleElement()
                .satisfies(told -> assertThat(told.body()).asString().isEqualTo(said));
    }

    @Test
    void what_goes_wrong_with_an_event_afterwards_is_not_blamed_on_the_file() throws IOException {
        var source = new FileSource(Files.writeString(folder.resolve("flow.jsonl"), EVENT));
        var trouble = new IllegalArgumentException("the broker is away");
        assertThatThrownBy(() -> source.each(told -> {
                    throw trouble;
                }))
                .isSameAs(trouble);
    }

    @Test
    void whatever_a_file_holds_it_is_read_or_refused_with_its_name() throws IOException {
        var random = new Random(TestSeed.of(SavedFileTest.class));
        byte[] flow = FLOW.getBytes(UTF_8);
        int refused = 0;
        int files = Workload.size(500, 3_000);
        for (int i = 0; i < files; i++) {
            byte[] damaged = flow.clone();
            for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            try {
                assertThat(read(damaged)).isNotEmpty();
            } catch (LocalException e) {
                assertThat(e).hasMessageMatching("(?s)FILE_UNREADABLE: line \\d+ of .*flow.jsonl .*");
                refused++;
            }
        }
        assertThat(refused).isBetween(1, files - 1);
    }

    private List<StoredMessage> told(byte[] saved) throws IOException {
        var all = new ArrayList<StoredMessage>();
        new FileSource(Files.write(folder.resolve("flow.jsonl"), saved)).each(all::add);
        return all;
    }

    private List<String> read(byte[] saved) throws IOException {
        return told(saved).stream()
                .map(told -> told.properties() + new String(told.body(), UTF_8))
                .toList();
    }
}
