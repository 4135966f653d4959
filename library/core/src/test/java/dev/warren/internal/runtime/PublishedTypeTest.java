package dev.warren.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PublishedTypeTest {
    private static final String CARD_AND_CASH = "by by.<Card> by.<Card>.amount by.<Cash> by.<Cash>.amount";

    private static Optional<String> problem(String earlier, String now) {
        return new PublishedType("till.paid.v1", Object.class, List.of(now.split(" ")), Set.of(), true)
                .problem(List.of(earlier.split(" ")));
    }

    @Test
    void a_field_of_a_subtype_is_missed_although_another_subtype_still_has_one_of_that_name() {
        assertThat(problem(CARD_AND_CASH, "by by.<Card> by.<Card>.total by.<Cash> by.<Cash>.amount")
                        .orElseThrow())
                .contains("the fields [by.<Card>.amount],", "@JsonProperty(\"amount\")");
    }

    @Test
    void a_subtype_may_be_renamed_or_introduced_if_the_fields_stay() {
        assertThat(problem(CARD_AND_CASH, "by by.<Cash> by.<Cash>.amount by.<Visa> by.<Visa>.amount"))
                .isEmpty();
        assertThat(problem("by by.amount", CARD_AND_CASH)).isEmpty();
    }

    @Test
    void a_renamed_subtype_must_keep_its_fields() {
        assertThat(problem("by by.<Card> by.<Card>.number", "by by.<Visa> by.<Visa>.digits")
                        .orElseThrow())
                .contains("the fields [by.<Card>.number],");
    }
}
