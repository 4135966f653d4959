package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreviousStartTest {

    private static final State PLAIN = State.NOTHING.with(
            new State.Broker(State.BrokerKind.FOUND, "127.0.0.1", 5672, "warren", "", "", null, List.of()));
    private static final LaunchSettings SETTINGS =
            new LaunchSettings(Map.of("PAYMENTS_STRIPE_KEY", "rk_live_1", "ORDERS_APPROVALS", "stock"));

    @TempDir
    Path project;

    private Home home;

    @BeforeEach
    void a_checkout() {
        home = new Home(project);
    }

    @Test
    void the_command_has_every_option_and_the_file_has_no_secret() throws IOException {
        PreviousStart.record(home, customized(), SETTINGS, SETTINGS);

        PreviousStart previous = PreviousStart.load(home);
        assertThat(previous.instructions())
                .isEqualTo("  ./warren up --secure --tls --port 9080 --smtp-port 1025 --mailbox-port 8025"
                        + " --with \"my stock\" --scale stock=2\n  with your values of PAYMENTS_STRIPE_KEY");
        assertThat(previous.approvals()).isEqualTo("stock");
        assertThat(previous.isOfEarlierFormat()).isFalse();
        assertThat(PreviousStart.file(home)).content().doesNotContain("rk_live_1");
    }

    @Test
    void a_service_inside_the_checkout_moves_with_it() throws IOException {
        PreviousStart.record(home, customized(), SETTINGS, SETTINGS);

        assertThat(PreviousStart.load(home).folders(new Home(Path.of("/moved"))))
                .containsExactly(entry("stock", Path.of("/moved/my stock")));
    }

    @Test
    void a_new_approver_is_not_accepted_if_its_list_was_not_stored() throws IOException {
        var earlier = new LaunchSettings(Map.of("ORDERS_APPROVALS", "fraud"));
        PreviousStart.record(home, PLAIN, earlier, earlier);

        PreviousStart.record(home, customized(), earlier, SETTINGS);

        assertThat(PreviousStart.load(home).approvers()).isEmpty();
    }

    @Test
    void a_secured_start_that_was_killed_leaves_the_shop_secured() {
        PreviousStart.record(home, PLAIN, SETTINGS, SETTINGS);
        StateFile.of(home).write(PLAIN.withSecurity(true, false));

        PreviousStart.load(home);
        StateFile.of(home).delete();

        assertThat(PreviousStart.load(home).secured()).isTrue();
    }

    @Test
    void a_shop_of_format_13_stays_secured_even_if_its_last_start_forgot_the_option() {
        writeFormat13(true);
        PreviousStart stopped = PreviousStart.load(home);
        assertThat(stopped.secured()).isTrue();
        assertThat(stopped.tls()).isTrue();
        assertThat(stopped.isOfEarlierFormat()).isTrue();
        assertThat(stopped.folders(home)).containsExactly(entry("depot", Path.of("/srv/depot")));

        StateFile.of(home).write(PLAIN);
        LaunchSettings.NONE.write(home);

        assertThat(PreviousStart.load(home)).isEqualTo(stopped);
    }

    @Test
    void a_shop_of_format_13_that_was_not_stopped_keeps_what_it_ran_with() throws IOException {
        writeFormat13(false);
        StateFile.of(home).write(customized());
        SETTINGS.write(home);

        PreviousStart.load(home);
        StateFile.of(home).delete();
        LaunchSettings.delete(home);

        PreviousStart previous = PreviousStart.load(home);
        assertThat(previous.secured()).isTrue();
        assertThat(previous.services()).containsOnlyKeys("stock");
        assertThat(previous.approvals()).isEqualTo("stock");
        assertThat(previous.isOfEarlierFormat()).isTrue();
    }

    @Test
    void data_without_a_record_is_secured_if_it_has_a_signing_secret() {
        assertThat(PreviousStart.load(home)).isEqualTo(PreviousStart.NONE);

        new LocalTokens(home).secretFile();

        assertThat(PreviousStart.load(home).secured()).isTrue();
    }

    private void writeFormat13(boolean secured) {
        PrivateFile.write(PreviousStart.file(home), """
                {"secured": %s, "tls": true, "ports": {"firstService": 8080, "smtp": 1025, "mailbox": 8025},
                 "services": {"depot": "/srv/depot"}, "scale": {}, "settings": ["ORDERS_APPROVALS"]}
                """.formatted(secured));
    }

    private State customized() throws IOException {
        Path folder = Files.createDirectories(project.resolve("my stock"));
        Files.writeString(
                folder.resolve("service.yml"),
                "{name: stock, noun: item, publishes: order-approval.granted.v1, run: ./stock}");
        var stock = new Service(DescribedService.in(folder), Service.ALL.size());
        var run = new State.ServiceRun(
                1, RunningProcess.of(ProcessHandle.current().pid()).orElseThrow(), 0, null);
        return new State(
                PLAIN.broker(),
                null,
                null,
                Map.of("stock-2", run),
                List.of(stock),
                true,
                true,
                ChosenPorts.DEFAULT.with(9080, null, null));
    }
}
