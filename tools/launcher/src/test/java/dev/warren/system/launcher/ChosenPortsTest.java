package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.support.Participant;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChosenPortsTest {

    private static final ChosenPorts MOVED = new ChosenPorts(9080, 2025, 9025);

    @TempDir
    private Path folder;

    @Test
    void a_state_without_ports_has_the_defaults_and_chosen_ones_are_stored() throws IOException {
        var file = new StateFile(Files.writeString(folder.resolve("state.json"), """
                {"broker":null,"database":null,"mail":null,"services":{},"guests":[],"secured":false,"tls":false}
                """));
        assertThat(file.read().ports()).isEqualTo(new ChosenPorts(8080, 1025, 8025));

        file.write(file.read().with(MOVED));

        assertThat(file.read().url(Service.USER)).isEqualTo("http://127.0.0.1:9081");
        assertThat(file.read().ports().with(null, 3025, null)).isEqualTo(new ChosenPorts(9080, 3025, 9025));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            80    | 1025 | 8025  | order-service must be 1024..65535 but would be 80           | --port
            65535 | 1025 | 8025  | user-service must be 1024..65535 but would be 65536         | --port
            8080  | 0    | 8025  | (SMTP) must be 1024..65535 but would be 0                   | --smtp-port
            8024  | 1025 | 8025  | user-service and the mail sink (HTTP) would both use port   | --mailbox-port
            8080  | 2025 | 2025  | (SMTP) and the mail sink (HTTP) would both use port 2025    | --mailbox-port
            5671  | 1025 | 8025  | the broker and user-service would both use port 5672        | --port
            8080  | 1025 | 12111 | the fake Stripe server and the mail sink (HTTP)             | --mailbox-port
            """)
    void ports_that_are_out_of_range_or_overlap_are_refused(
            int first, int smtp, int mailbox, String problem, String option) {
        assertThatThrownBy(() -> new ChosenPorts(first, smtp, mailbox).requireValid(Service.ALL))
                .hasMessageStartingWith("BAD_OPTION: ")
                .hasMessageContaining(problem)
                .hasMessageEndingWith("Choose another " + option + ".");
    }

    @Test
    void a_taken_port_names_only_the_option_that_moves_it() throws IOException {
        try (var taken = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var uses = new ChosenPorts(taken.getLocalPort(), Ports.anyFree(), Ports.anyFree())
                    .uses(List.of(Service.ORDER), true);

            assertThatThrownBy(() -> ChosenPorts.requireFree(uses, false))
                    .hasMessageStartingWith("PORT_IN_USE: port " + taken.getLocalPort() + " for order-service")
                    .hasMessageEndingWith("instead, add --port PORT to ./warren up.");
            assertThatThrownBy(() -> ChosenPorts.requireFree(uses, true))
                    .hasMessageContaining("run ./warren down and add --port PORT");
        }
    }

    @Test
    void an_added_service_follows_the_others_and_is_given_the_moved_gateway() {
        var home = new Home(folder);
        var stock = new Service(
                new DescribedService(folder, new Participant("stock", "item", Set.of()), Set.of(), false, "./stock"),
                4);
        State state = State.NOTHING
                .with(new State.Broker(
                        State.BrokerKind.NODE,
                        "127.0.0.1",
                        5672,
                        "warren",
                        "http://127.0.0.1:15672",
                        "admin",
                        null,
                        List.of()))
                .with(new State.Mail(2025, "http://127.0.0.1:9025", new RunningProcess(1, "ended")));
        ServicePart services = Parts.of(home, Map.of()).services();
        Path settings = home.ide().resolve("stock.properties");

        services.handOver(stock, state);
        assertThat(settings).content().contains("MICRONAUT_SERVER_PORT=8084").doesNotContain("EDGE=");

        services.handOver(stock, state.with(MOVED));
        assertThat(settings).content().contains("MICRONAUT_SERVER_PORT=9084").containsPattern("EDGE=http.*:9080");
    }

    @Test
    void a_debugger_does_not_take_the_port_of_a_service() {
        State state = State.NOTHING.with(MOVED.with(5005, null, null));

        assertThat(Debugger.onLoopback(new Instance(Service.ORDER, 1), state).address())
                .doesNotEndWith(":5005");
    }
}
