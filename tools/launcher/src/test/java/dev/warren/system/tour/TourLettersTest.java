package dev.warren.system.tour;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.system.http.Edge;
import dev.warren.system.tour.TourLetters.Redriven;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TourLettersTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void foreign_dead_letters_of_the_same_type_are_none_of_the_tours() {
        var letters = new TourLetters(new Edge(URI.create("http://nowhere.example")), Set.of("mine", "mine, too"));

        var own = letters.own(List.of(letter("foreign"), letter("mine"), letter("another foreign")));

        assertThat(own).extracting(it -> it.get("messageId").asText()).containsExactly("mine");
    }

    @Test
    void how_far_they_were_sent_back_is_told_in_words() {
        assertThat(new Redriven(3, 0, Optional.of("the canary failed again")).describe())
                .isEqualTo("1 of 3 sent, 0 handled: the canary failed again");
        assertThat(new Redriven(3, 3, Optional.empty()).describe()).isEqualTo("3 of 3 sent, 3 handled");
    }

    @Test
    void an_amount_that_is_a_number_becomes_text_and_whatever_else_is_wrong_stays() throws IOException {
        assertThat(TourLetters.corrected("{\"total\":{\"amount\":12.5,\"currency\":\"EUR\"}}"))
                .contains("{\"total\":{\"amount\":\"12.50\",\"currency\":\"EUR\"}}");
        assertThat(TourLetters.corrected("{\"total\":{\"amount\":\"12.50\"}}")).isEmpty();
        assertThat(TourLetters.corrected("{\"total\":{\"amount\":1.25,\"currency\":\"KWD\"}}"))
                .contains("{\"total\":{\"amount\":\"1.250\",\"currency\":\"KWD\"}}");
        assertThat(TourLetters.corrected("{\"total\":7}")).isEmpty();
    }

    private static JsonNode letter(String messageId) {
        return JSON.valueToTree(Map.of("messageId", messageId));
    }
}
