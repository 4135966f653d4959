package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.EarlyStart;
import dev.warren.system.shop.Service;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptPortsTest {
    private static final ChosenPorts USUAL = ChosenPorts.DEFAULT;

    @TempDir
    Path checkout;

    private KeptPorts beside(Integer... taken) {
        return new KeptPorts(new Home(checkout), port -> !Set.of(taken).contains(port));
    }

    @Test
    void the_first_checkout_has_the_usual_ports_and_stores_none() {
        assertThat(beside().firstService(null, USUAL, Service.ALL)).isEqualTo(8080);
        assertThat(beside().server("management", 15672)).isEqualTo(15672);
        assertThat(EarlyStart.keptPorts(new Home(checkout).local())).doesNotExist();
    }

    @Test
    void a_second_checkout_moves_and_leaves_the_ports_of_the_stopped_first_one_free() {
        KeptPorts second = beside(8082, 1025, 8025, 15672);
        assertThat(second.firstService(null, USUAL, Service.ALL)).isEqualTo(8180);
        assertThat(second.smtp(null, USUAL)).isEqualTo(1125);
        assertThat(second.mailbox(null, USUAL)).isEqualTo(8125);
        int management = second.server("management", 15672);
        assertThat(management).isNotEqualTo(15672);

        assertThat(beside().firstService(null, USUAL, Service.ALL)).isEqualTo(8180);
        assertThat(beside().server("management", 15672)).isEqualTo(management);
        assertThat(beside(8180).firstService(null, USUAL.with(8180, null, null), Service.ALL))
                .as("after a reboot")
                .isEqualTo(8280);
    }

    @Test
    void a_named_port_never_moves_and_ends_with_down() {
        assertThat(beside(2025).smtp(2025, USUAL)).isEqualTo(2025);
        assertThat(beside(2025).smtp(null, USUAL.with(null, 2025, null)))
                .as("after a reboot")
                .isEqualTo(2025);
        assertThat(beside().smtp(null, USUAL)).isEqualTo(1025);
    }
}
