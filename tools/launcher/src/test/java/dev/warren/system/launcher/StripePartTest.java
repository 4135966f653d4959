package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StripePartTest {

    @Test
    void a_second_system_gets_another_port_and_keeps_it_while_its_services_run(@TempDir Path project)
            throws IOException {
        var stripe = new StripePart(new Home(project));
        int port;
        try (var first = Ports.isFree(StripePart.USUAL_PORT) ? listen(StripePart.USUAL_PORT) : null) {
            port = stripe.choosePort(false);
        }

        assertThat(port).isNotEqualTo(StripePart.USUAL_PORT);
        assertThat(stripe.url()).hasPort(port);
        assertThat(stripe.choosePort(true)).isEqualTo(port);
        try (var stranger = listen(port)) {
            assertThatThrownBy(() -> stripe.choosePort(true)).hasMessageStartingWith("PORT_IN_USE");
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
