package dev.warren.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SubjectsTest {

    /** The speaker's, but for a user's credit, which is reserved for an order. */
    @ParameterizedTest
    @MethodSource("dev.warren.events.Catalogue#types")
    void an_event_is_about_its_aggregate(EventType type) {
        boolean isAboutAnOrder = type.name().matches("user\\.credit-(reserved|released|refused)\\..*");
        String field = isAboutAnOrder ? "orderId" : type.name().replaceFirst("\\..*", "Id");

        assertThat(Golden.event(type.name()).subject())
                .as("the subject of %s is its field %s, unless this test names another", type.name(), field)
                .hasToString(Golden.tree(type.name()).path(field).asText());
    }

    @ParameterizedTest
    @MethodSource("dev.warren.events.Catalogue#types")
    void an_event_belongs_to_the_order_that_it_names(EventType type) {
        JsonNode orderId = Golden.tree(type.name()).get("orderId");

        assertThat(Golden.event(type.name()).order())
                .isEqualTo(Optional.ofNullable(orderId).map(JsonNode::textValue).map(OrderId::parse));
    }
}
