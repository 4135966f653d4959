package dev.warren.system.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddedServiceReaderTest {

    private static final int FIRST_PORT = Service.ALL.getLast().port() + 1;

    @TempDir
    Path folder;

    private Path service(String name, String noun, String hears) {
        try {
            Path own = Files.createDirectories(folder.resolve(name));
            Files.writeString(
                    own.resolve("service.yml"),
                    "{name: %s, noun: %s, consumes: [%s], publishes: [%s.seen.v1], run: ./it}"
                            .formatted(name, noun, hears, noun));
            return own;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void each_guest_has_a_port_of_its_own_and_keeps_it_when_it_is_named_again() {
        Path stock = service("stock", "item", "order.placed.v2, visit.seen.v1");
        Path visits = service("visits", "visit", "order.confirmed.v1");
        List<Service> both = AddedServiceReader.of(List.of(), List.of(stock, visits));
        assertThat(both).extracting(Service::port).containsExactly(FIRST_PORT, FIRST_PORT + 1);

        service("stock", "item", "order.cancelled.v1");
        List<Service> again = AddedServiceReader.of(both, List.of(stock));
        assertThat(again)
                .filteredOn(guest -> guest.label().equals("stock"))
                .singleElement()
                .satisfies(guest -> assertThat(guest.port()).isEqualTo(FIRST_PORT))
                .satisfies(guest ->
                        assertThat(guest.described().participant().consumes()).containsExactly("order.cancelled.v1"));
        assertThat(AddedServiceReader.of(both, List.of())).isEqualTo(both);
    }

    @ParameterizedTest
    @CsvSource({
        "order-service, item, order-service in ",
        "payment-service-2, item, payment-service in ",
        "stock, order, order-service in ",
        "stock, guest, the broker"
    })
    void a_name_that_is_taken_is_refused(String name, String noun, String why) {
        Path taken = service(name, noun, "");

        assertThatThrownBy(() -> AddedServiceReader.of(List.of(), List.of(taken)))
                .isInstanceOf(LocalException.class)
                .hasMessageStartingWith("NAME_TAKEN: the service in " + taken)
                .hasMessageContaining(
                        "the name %s and the event prefix %s, but one of them is already used by %s", name, noun, why);
    }

    @Test
    void who_wants_to_hear_what_nobody_says_is_told_what_there_is() {
        Path deaf = service("stock", "item", "order.packed.v1, order.placed.v2");

        assertThatThrownBy(() -> AddedServiceReader.of(List.of(), List.of(deaf)))
                .hasMessageStartingWith(
                        "NOBODY_SAYS: stock in %s consumes order.packed.v1, which no service publishes."
                                + " Available event types: item.seen.v1, ",
                        deaf)
                .hasMessageContaining("order.placed.v2");
    }
}
