package dev.warren.extras.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.Schema;
import com.squareup.wire.schema.SchemaLoader;
import dev.warren.internal.codec.Encodings;
import dev.warren.messaging.encoding.Encoding;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufTest {

    private static final Path RESOURCES = Path.of("../../events-schema/src/main/resources");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static Schema wire;

    private final Encoding protobuf = Encodings.of("application/x-protobuf").orElseThrow();

    @TempDir
    private Path folder;

    @BeforeAll
    static void readProtoFiles() {
        var loader = new SchemaLoader(FileSystems.getDefault());
        loader.initRoots(List.of(Location.get(RESOURCES.resolve("protobuf").toString())), List.of());
        wire = loader.loadSchema();
    }

    static Stream<String> examples() {
        return Stream.of(RESOURCES.resolve("examples").toFile().list()).map(file -> file.replace(".json", ""));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void another_implementation_reads_and_writes_the_same_by_the_proto_file(String type) throws IOException {
        JsonNode example =
                JSON.readTree(RESOURCES.resolve("examples/" + type + ".json").toFile());
        JsonNode data = example.has("specversion") ? example.get("data") : example;
        var other = wire.protoAdapter("warren." + Field.capitalized(type), true);

        Object read = other.decode(protobuf.fromJson(type, JSON.writeValueAsBytes(data)));

        String inCamelCase = Pattern.compile("_([a-z])(?=\\w*\":)")
                .matcher(JSON.writeValueAsString(read))
                .replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
        assertThat(JSON.readTree(inCamelCase)).isEqualTo(data);
        assertThat(JSON.readTree(protobuf.toJson(type, other.encode(read)))).isEqualTo(data);
    }

    @Test
    void zone_ids_are_left_out() {
        byte[] zones = "{\"$zones\":{\"/at\":\"America/Lima\"}}".getBytes(UTF_8);

        assertThat(protobuf.fromJson("order.placed.v1", zones)).isEmpty();
    }

    @Test
    void the_files_are_those_of_the_schemas_and_keep_every_released_number() throws IOException {
        ProtoFiles.texts(RESOURCES.resolve("schemas"))
                .forEach((file, text) ->
                        assertThat(file).as("run ./warren documents").hasContent(text));
        assertThat(Files.readAllLines(RESOURCES.resolve(FieldNumbers.FILE)))
                .containsAll(Files.readAllLines(Path.of("src/test/resources/released-field-numbers.txt")));
    }

    @Test
    void numbers_stay_when_fields_are_added_moved_and_removed() throws IOException {
        generate("'a':{'type':'string'},'b':{'type':'boolean'},'gone':{'type':'string'}");

        assertThat(generate("'newId':{'type':['number','null']},'b':{'type':'boolean'},'a':{'type':'string'}"))
                .contains("string a = 1;", "bool b = 2;", "double new_id = 4;");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type':'object'}",
                "{'type':['string','integer']}",
                "{'$ref':'#'}",
                "{'type':'array','items':{'type':'array'}}"
            })
    void what_protobuf_cannot_hold_is_refused_with_its_place(String schema) {
        assertThatThrownBy(() -> generate("'odd':" + schema))
                .hasMessageContainingAll("a.b.v1/odd", "cannot be converted to Protobuf");
    }

    @Test
    void zero_is_not_missing_an_empty_list_is_there_and_later_fields_are_passed_over() {
        byte[] zero = "{\"items\":[{\"sku\":\"\",\"quantity\":0}]}".getBytes(UTF_8);
        assertThat(protobuf.toJson("order.placed.v2", protobuf.fromJson("order.placed.v2", zero)))
                .isEqualTo(zero);
        assertThat(protobuf.toJson("user.search.v1.answer", new byte[] {0x78, 1}))
                .asString(UTF_8)
                .isEqualTo("{\"ids\":[]}");
    }

    @Test
    void nothing_is_lost_or_guessed_in_silence() {
        String type = "user.erased.v1";
        assertThatThrownBy(() -> protobuf.fromJson(type, "{\"more\":1}".getBytes(UTF_8)))
                .hasMessageContaining("no field for the property more");
        assertThatThrownBy(() -> protobuf.fromJson(type, "{\"userId\":1}".getBytes(UTF_8)))
                .hasMessageContaining("must be string");
        assertThatThrownBy(() -> protobuf.toJson(type, new byte[] {10, 1, -1}))
                .hasMessageContaining("not valid Protobuf");
        assertThatThrownBy(() -> protobuf.toJson(type, new byte[300_000])).hasMessageContaining("300000 bytes");
        assertThatThrownBy(() -> protobuf.require("no.such.v1")).hasMessageContaining("schemas/no.such.v1.json");
    }

    private String generate(String properties) throws IOException {
        Path schemas = Files.createDirectories(folder.resolve("schemas"));
        Files.writeString(
                schemas.resolve("a.b.v1.json"),
                ("{'type':'object','properties':{" + properties + "}}").replace('\'', '"'));
        ProtoFiles.write(schemas);
        return Files.readString(folder.resolve("protobuf/a_b_v1.proto"));
    }
}
