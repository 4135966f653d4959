package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PortHolderTest {

    @Test
    void a_taken_port_is_one_line_that_names_it_and_its_holder() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> PortHolder.requireFree(taken.getLocalPort(), "order-service"))
                    .isInstanceOf(LocalException.class)
                    .hasMessageStartingWith("PORT_IN_USE: port " + taken.getLocalPort() + " for order-service")
                    .hasMessageContaining("process " + ProcessHandle.current().pid())
                    .message()
                    .doesNotContain("\n");
        }
    }

    @Test
    void several_taken_ports_are_told_together() throws IOException {
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> PortHolder.requireFree(Map.of(
                            one.getLocalPort(), "order-service",
                            other.getLocalPort(), "the mail sink",
                            Ports.anyFree(), "payment-service")))
                    .hasMessageContaining("port " + one.getLocalPort() + " for order-service")
                    .hasMessageContaining("port " + other.getLocalPort() + " for the mail sink")
                    .hasMessageNotContaining("payment-service");
        }
    }

    @Test
    void an_unknown_holder_comes_with_the_way_to_find_it() {
        assertThat(PortHolder.taken(5672, "the broker", Optional.empty())).contains("sudo lsof -i :5672");
    }

    @Test
    void a_container_is_named_with_the_command_that_stops_it() {
        var holder = PortHolder.container("shop-web-1", "nginx:1.27");

        assertThat(PortHolder.taken(8080, "order-service", Optional.of(holder)))
                .isEqualTo(
                        "port 8080 for order-service is in use by container shop-web-1 (nginx:1.27): docker stop shop-web-1");
    }

    @Test
    void a_long_command_shows_its_program_and_what_that_runs() {
        String command = "/usr/lib/jvm/jdk-25/bin/java " + "-Dany=thing\n".repeat(20) + "-jar /home/ada/shop/shop.jar";

        assertThat(PortHolder.process(7, command).name())
                .startsWith("process 7 (/usr/lib/jvm/jdk-25/bin/java")
                .endsWith("-jar /home/ada/shop/shop.jar)")
                .doesNotContain("\n")
                .hasSizeLessThan(100);
    }
}
