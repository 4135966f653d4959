package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.RunningProcess;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreviousStartTest {

    private static final State PLAIN = State.NOTHING.with(
            new State.Broker(State.BrokerKind.FOUND, "127.0.0.1", 5672, "warren", "", "", null, List.of()));
    private static final LaunchSettings SETTINGS = new LaunchSettings(Map.of("PAYMENTS_STRIPE_KEY", "rk_live_1"));

    @TempDir
    Path project;

    @Test
    void the_command_has_every_option_and_no_value_of_a_setting() throws IOException {
        var home = new Home(project);
        SETTINGS.write(home);

        PreviousStart.record(home, customized());

        assertThat(PreviousStart.read(home).orElseThrow().instructions())
                .isEqualTo("  ./warren up --secure --tls --port 9080 --smtp-port 1025 --mailbox-port 8025"
                        + " --with \"%s\" --scale stock=2\n  with your values of PAYMENTS_STRIPE_KEY"
                                .formatted(project.resolve("my stock")));
        assertThat(PreviousStart.file(home)).content().doesNotContain("rk_live_1");
    }

    @Test
    void the_warning_names_only_what_is_missing() throws IOException {
        State before = customized();
        var previous = PreviousStart.of(before, SETTINGS);

        assertThat(previous.warning(PLAIN, Set.of()).orElseThrow())
                .contains("- --secure", "- --tls", "- the added service stock", "- the setting PAYMENTS_STRIPE_KEY");
        assertThat(previous.warning(before, Set.of()).orElseThrow()).containsOnlyOnce("  - ");
        assertThat(previous.warning(before, Set.of("PAYMENTS_STRIPE_KEY"))).isEmpty();
        assertThat(PreviousStart.of(PLAIN, LaunchSettings.NONE).warning(before, Set.of()))
                .isEmpty();
    }

    @Test
    void only_a_finished_start_drops_a_setting() {
        var home = new Home(project);
        SETTINGS.write(home);
        PreviousStart.record(home, PLAIN);
        LaunchSettings.delete(home);

        PreviousStart.record(home, PLAIN);
        assertThat(PreviousStart.read(home).orElseThrow().settings()).containsExactly("PAYMENTS_STRIPE_KEY");

        LaunchSettings.NONE.write(home);
        PreviousStart.record(home, PLAIN);
        assertThat(PreviousStart.read(home).orElseThrow().instructions()).isEqualTo("  ./warren up");
    }

    @Test
    void a_start_that_lacks_something_only_adds_to_the_record_of_a_secured_shop() throws IOException {
        var home = new Home(project);
        SETTINGS.write(home);
        PreviousStart.record(home, customized());
        new LaunchSettings(Map.of("ORDERS_APPROVALS", "stock")).write(home);

        assertThat(PreviousStart.record(home, PLAIN)).hasSize(4);
        assertThat(PreviousStart.record(home, customized())).containsExactly("the setting PAYMENTS_STRIPE_KEY");

        assertThat(PreviousStart.read(home).orElseThrow().instructions())
                .contains("--secure --tls --port 9080", "ORDERS_APPROVALS, PAYMENTS_STRIPE_KEY");
    }

    @Test
    void a_renamed_service_takes_the_place_of_its_old_name() throws IOException {
        var home = new Home(project);
        SETTINGS.write(home);
        PreviousStart.record(home, customized());
        Path description = project.resolve("my stock/service.yml");
        Files.writeString(description, Files.readString(description).replace("name: stock", "name: depot"));
        var depot = new Service(DescribedService.in(description.getParent()), Service.ALL.size());

        assertThat(PreviousStart.record(home, PLAIN.with(List.of(depot)))).noneMatch(it -> it.contains("service"));

        assertThat(PreviousStart.read(home).orElseThrow().instructions())
                .containsOnlyOnce("--with")
                .doesNotContain("--scale");
    }

    private State customized() throws IOException {
        Path folder = Files.createDirectories(project.resolve("my stock"));
        Files.writeString(
                folder.resolve("service.yml"), "name: stock\nnoun: item\nconsumes: order.placed.v2\nrun: ./stock\n");
        var stock = new Service(DescribedService.in(folder), Service.ALL.size());
        var run = new State.ServiceRun(
                1, RunningProcess.of(ProcessHandle.current().pid()).orElseThrow(), 0);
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
