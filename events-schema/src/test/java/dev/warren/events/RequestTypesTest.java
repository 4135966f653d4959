package dev.warren.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestTypesTest {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** One of the two documents of a request. */
    record Document(String name, URI id, String schema, Class<?> type) {}

    static Stream<Document> documents() {
        return Catalogue.requests().stream()
                .flatMap(it -> Stream.of(
                        new Document(
                                it.name() + ".question",
                                it.questionSchema(),
                                Catalogue.questionSchema(it),
                                it.question()),
                        new Document(
                                it.name() + ".answer", it.answerSchema(), Catalogue.answerSchema(it), it.answer())));
    }

    @Test
    void the_catalogue_holds_the_requests_of_the_contract() {
        assertThat(Catalogue.requests())
                .extracting(RequestType::name)
                .containsExactly(
                        "user.lookup.v1",
                        "user.search.v1",
                        "payment.search.v1",
                        "order.open.v1",
                        "payment.open.v1",
                        "payment.holds.v1",
                        "user.address-store.v1",
                        "user.address-lookup.v1",
                        "order.taxes.v1");
    }

    @ParameterizedTest
    @MethodSource("documents")
    void an_example_keeps_its_schema_binds_and_is_written_again_unchanged(Document document) throws Exception {
        String example = Golden.text(document.name());
        assertThat(Schemas.errors(document.id(), example)).isEmpty();
        assertThat(MAPPER.<JsonNode>valueToTree(MAPPER.readValue(example, document.type())))
                .isEqualTo(MAPPER.readTree(example));
    }

    @ParameterizedTest
    @MethodSource("documents")
    void a_schema_keeps_the_rules_of_schemas_and_its_name(Document document) throws Exception {
        assertThat(Schemas.errorsInSchema(document.schema())).isEmpty();
        assertThat(MAPPER.readTree(document.schema()).get("$id").asText())
                .isEqualTo(document.id().toString());
    }

    @ParameterizedTest
    @MethodSource("documents")
    void a_field_that_is_missing_is_refused_by_schema_and_record_alike(Document document) throws Exception {
        ObjectNode example = (ObjectNode) MAPPER.readTree(Golden.text(document.name()));
        for (JsonNode required : MAPPER.readTree(document.schema()).path("required")) {
            String field = required.asText();
            String without = example.deepCopy().without(field).toString();
            assertThat(Schemas.errors(document.id(), without)).as(field).isNotEmpty();
            assertThatThrownBy(() -> MAPPER.readValue(without, document.type())).hasMessageContaining(field);
        }
    }

    @Test
    void an_answer_shows_no_personal_data_as_text() throws Exception {
        var found = MAPPER.readValue(Golden.text("user.lookup.v1.answer"), UserLookup.Found.class);
        assertThat(found.toString())
                .contains(found.id().toString())
                .doesNotContain("Ada")
                .doesNotContain("@");
    }

    @Test
    void an_address_is_shown_neither_as_text_nor_in_an_error() throws Exception {
        var store = MAPPER.readValue(Golden.text("user.address-store.v1.question"), AddressStore.class);

        assertThat(store + " " + new AddressLookup.Found(store.address()))
                .doesNotContain("Ada", "Muster", "10115", "Berlin");
        assertThatThrownBy(() -> new Address("Ada", null, "Main St", "Floor\n2", null, "Berlin", null, "DE", null))
                .hasMessageStartingWith("line2 must be")
                .hasMessageNotContaining("Floor");
    }

    @Test
    void a_search_is_at_most_as_long_as_an_address_and_never_shows_what_was_typed() {
        assertThat(new Search("ada@" + "x".repeat(250)).toString()).doesNotContain("ada@");
        assertThatThrownBy(() -> new Search("ada@" + "x".repeat(251)))
                .hasMessageContaining("255")
                .hasMessageNotContaining("ada@");
        assertThatThrownBy(() -> new Search("")).isInstanceOf(InvalidFieldException.class);
    }
}
