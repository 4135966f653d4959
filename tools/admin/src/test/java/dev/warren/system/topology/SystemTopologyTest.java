package dev.warren.system.topology;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.Catalogue;
import dev.warren.events.EventType;
import dev.warren.events.ShopEvents;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SystemTopologyTest {

    @Test
    void every_service_hears_only_what_somebody_says() {
        Set<String> said = ShopEvents.types().stream().map(EventType::name).collect(Collectors.toSet());
        for (Participant participant : SystemTopology.PARTICIPANTS) {
            assertThat(said).as(participant.name()).containsAll(participant.consumes());
        }
    }

    @Test
    void personal_data_never_enters_the_journal() throws IOException {
        for (EventType type : ShopEvents.types()) {
            if (type.personal()) {
                assertThat(journalled()).doesNotContain(type.name());
            } else {
                assertThat(journalled()).contains(type.name());
            }
        }
    }

    @Test
    void nor_does_a_request_with_an_address() throws IOException {
        assertThat(journalled()).doesNotContain(Catalogue.ADDRESS_STORE.name(), Catalogue.ADDRESS_LOOKUP.name());
    }

    private static Set<String> journalled() throws IOException {
        var types = new HashSet<String>();
        new ObjectMapper()
                .readTree(SystemTopology.definitions("v"))
                .get("bindings")
                .forEach(binding -> {
                    if (binding.get("destination").asText().equals("events.journal")) {
                        types.add(binding.get("routing_key").asText());
                    }
                });
        return types;
    }
}
