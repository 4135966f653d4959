package dev.warren.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UnknownEnumValuesTest {

    static Stream<Arguments> enumFields() {
        return Golden.types()
                .flatMap(type -> Stream.of("action", "outcome", "reason", "channel", "template", "kind")
                        .filter(field -> Golden.tree(type.name()).findValue(field) != null)
                        .map(field -> Arguments.of(type, field)));
    }

    @ParameterizedTest
    @MethodSource("enumFields")
    void a_value_of_a_later_release_is_read_but_cannot_be_published(EventType type, String field) {
        JsonNode later = Golden.tree(type.name());
        ((ObjectNode) later.findParent(field)).put(field, "ADDED_LATER");

        Object event = ShopEvents.read(type.name(), later.toString().getBytes(UTF_8));

        assertThat(event.toString()).containsIgnoringCase(field + "=UNRECOGNIZED");
        assertThatThrownBy(() -> ShopEvents.write(event))
                .isInstanceOf(InvalidFieldException.class)
                .hasMessageContaining("cannot be published");
    }

    @Test
    void an_http_body_may_contain_only_known_values() {
        var mapper = JsonMapper.builder().addModule(ContractModule.forHttp()).build();

        for (String value : new String[] {"\"sms\"", "\"unrecognized\""}) {
            assertThatThrownBy(() -> mapper.readValue(value, Channel.class))
                    .hasMessageContaining("must be one of [email, record] but was " + value);
        }
    }
}
