package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.management.ManagementApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever names a broker learns at once which setting is wrong. */
class ForeignBrokerTest {
    private static final String ADMIN = "http://me:secret@127.0.0.1:";

    @Test
    void what_is_no_URI_is_refused_without_repeating_it() {
        assertThatThrownBy(() -> named("amqp://me:my secret@broker", ADMIN + 1))
                .isInstanceOf(LocalException.class)
                .hasMessageStartingWith("BROKER_URI: WARREN_AMQP_URI")
                .hasMessageNotContaining("secret");
    }

    @Test
    void another_protocol_is_refused() {
        assertThatThrownBy(() -> named("http://broker:5672", ADMIN + 1)).hasMessageContaining("has the scheme http");
    }

    @Test
    void a_broker_that_is_not_there_is_named() {
        int nobody = Ports.anyFree();

        assertThatThrownBy(() -> named("amqp://127.0.0.1:" + nobody, ADMIN + 1))
                .hasMessage(
                        "BROKER_UNREACHABLE: cannot connect to the broker at 127.0.0.1:%s."
                                + " Check WARREN_AMQP_URI and that the broker is running.",
                        nobody);
    }

    @Test
    void a_management_API_that_is_not_there_is_the_other_settings_fault() throws IOException {
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> named("amqp://127.0.0.1:" + broker.getLocalPort(), ADMIN + Ports.anyFree()))
                    .hasMessageStartingWith("BROKER_ADMIN_URI: WARREN_AMQP_ADMIN_URI")
                    .hasMessageEndingWith("is unreachable")
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void a_found_broker_with_queues_is_left_to_the_checkout_that_has_used_it(@TempDir Path checkout) {
        var home = new Home(checkout);
        var foreign = new ForeignBroker(home, Map.of());

        assertThat(foreign.servesAnotherCheckout(guestWithQueueIn("other"))).isFalse();
        assertThat(foreign.servesAnotherCheckout(guestWithQueueIn("warren"))).isTrue();
        home.keepSecret(BrokerPart.ADMIN_SECRET, "of its own broker");
        assertThat(foreign.servesAnotherCheckout(guestWithQueueIn("warren"))).isTrue();
        home.keepSecret(BrokerPart.ADMIN_SECRET, "guest");
        assertThat(foreign.servesAnotherCheckout(guestWithQueueIn("warren"))).isFalse();
    }

    private static ManagementApi guestWithQueueIn(String vhost) {
        return new ManagementApi(URI.create("http://127.0.0.1:1"), "guest", "guest") {
            @Override
            public JsonNode get(String path) {
                return new ObjectMapper().valueToTree(List.of(Map.of("name", path.equals("vhosts") ? vhost : "queue")));
            }
        };
    }

    private static void named(String broker, String admin) {
        new ForeignBroker(Home.here(), Map.of("WARREN_AMQP_URI", broker, "WARREN_AMQP_ADMIN_URI", admin)).named();
    }
}
