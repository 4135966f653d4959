package dev.warren.system.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.system.load.Load;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every transport of the live feed does, at its owner and through a gateway. */
@ExtendWith(SharedRig.class)
@Tag("slow")
class LiveTransportIT {

    private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(60));
    private static final String CONFIRMED = "order.confirmed.v1";

    private static Rig system;
    private static Load load;

    @BeforeAll
    static void start(Rig rig) throws Exception {
        system = rig;
        load = new Load(rig.edge("order-service"));
        // A journal without an event has no place to come back to.
        load.place();
    }

    @ParameterizedTest
    @CsvSource({
        "SERVER_SENT, order-service",
        "SERVER_SENT, user-service",
        "WEBSOCKET, order-service",
        "WEBSOCKET, user-service"
    })
    void a_reader_gets_what_it_selects_and_what_it_missed_while_it_was_away_once(Transport transport, String edge)
            throws Exception {
        int port = system.service(edge).port();
        var first = new Transport.Reader();
        var again = new Transport.Reader();
        var connection = transport.open(port, "types=order.confirmed", null, first);
        SOON.until(() -> first.place.get() != null);
        String seen = load.place();
        SOON.untilAsserted(() -> assertThat(first.about(seen)).containsExactly(CONFIRMED));
        connection.close();

        String missed = load.place();
        SOON.until(() -> system.edge("order-service")
                .read("/orders/" + missed)
                .get("settled")
                .asBoolean());
        connection = transport.open(
                port, "types=order.confirmed", first.events.getLast().id(), again);
        SOON.untilAsserted(() -> assertThat(again.about(missed)).containsExactly(CONFIRMED));
        connection.close();
        assertThat(again.about(seen)).isEmpty();
    }

    @Test
    void on_a_socket_the_reader_changes_its_selection_and_is_told_of_a_wrong_one() throws Exception {
        var reader = new Transport.Reader();
        var socket = Transport.socket(
                Transport.HTTP.newWebSocketBuilder(),
                system.service("user-service").port(),
                "types=order.placed",
                reader);
        SOON.until(() -> reader.place.get() != null);
        String order = load.place();
        SOON.until(() -> !reader.about(order).isEmpty());

        socket.sendText("{\"types\":\"order.confirmed\"}", true).join();
        SOON.untilAsserted(() -> assertThat(reader.about(order)).containsExactly("order.placed.v2", CONFIRMED));

        socket.sendText("{\"type\":\"order.*\"}", true).join();
        SOON.until(socket::isInputClosed);
        assertThat(reader.about("UNKNOWN_FIELD")).containsExactly("refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-service", "user-service"})
    void a_page_of_elsewhere_opens_no_socket(String edge) {
        var page = Transport.HTTP.newWebSocketBuilder().header("Origin", "https://example.org");
        assertThatThrownBy(() -> Transport.socket(page, system.service(edge).port(), "", new Transport.Reader()))
                .rootCause()
                .hasMessageContaining("403");
    }

    @Test
    void who_asks_for_the_socket_by_plain_http_is_told_so() throws IOException {
        assertThat(system.edge("order-service")
                        .get("/events/socket")
                        .expect(400)
                        .toString())
                .contains("This path is a WebSocket endpoint");
    }
}
