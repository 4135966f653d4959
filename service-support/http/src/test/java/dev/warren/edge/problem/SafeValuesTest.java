package dev.warren.edge.problem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SafeValuesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deliveryAddress",
                "deliveryAddress.line1",
                "deliveryAddress.floor",
                "shipping_address.town",
                "name",
                "company",
                "line2",
                "postalCode",
                "city",
                "region",
                "phone",
                "street",
                "zip"
            })
    void no_part_of_an_address_is_shown(String field) {
        assertThat(SafeValues.value(field, "Elm Street 1")).isNull();
        assertThat(SafeValues.butWas(field, "Elm Street 1")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"country", "deliveryAddress.country", "items[0].line", "capacity"})
    void its_country_and_fields_with_similar_names_are_shown(String field) {
        assertThat(SafeValues.butWas(field, "XX")).isEqualTo(" but was \"XX\"");
    }
}
