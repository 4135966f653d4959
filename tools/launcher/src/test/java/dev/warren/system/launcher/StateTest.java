package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ApprovalEvent;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.system.shop.AddedServiceReader;
import dev.warren.system.shop.DatabaseAccess;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code up} has written down, and how a service is told where its database is. */
class StateTest {

    private static final RunningProcess US =
            RunningProcess.of(ProcessHandle.current().pid()).orElseThrow();

    @TempDir
    Path folder;

    @Test
    void what_was_written_is_read_again_and_no_file_is_nothing_running() {
        var file = new StateFile(folder.resolve("state.json"));
        assertThat(file.read()).isEqualTo(State.NOTHING);
        var described = new DescribedService(
                folder, new Participant("stock", "item", Set.of("order.placed.v2")), Set.of(), false, "./stock");
        var guest = new Service(described, 4);
        State state = State.NOTHING
                .with(List.of(guest))
                .with(new Instance(guest, 1), new State.ServiceRun(8084, US, 0, null))
                .with(new State.Broker(
                        State.BrokerKind.NODE,
                        "127.0.0.1",
                        5672,
                        "warren",
                        "http://127.0.0.1:15672",
                        "admin",
                        US,
                        List.of()))
                .with(new State.Database(Map.of("order-service", "jdbc:postgresql://127.0.0.1:54329/orders"), US))
                .with(new State.Mail(1025, "http://127.0.0.1:8025", US))
                .with(new Instance(Service.ORDER, 1), new State.ServiceRun(8080, US, 0, null))
                .with(new Instance(Service.ORDER, 2), new State.ServiceRun(40_000, US, 0, null));
        file.write(state);
        assertThat(file.read()).isEqualTo(state);
        assertThat(file.read().instances()).hasSize(3).last().isEqualTo(new Instance(guest, 1));
    }

    @Test
    void a_broken_file_is_named() throws IOException {
        Path path = Files.writeString(folder.resolve("state.json"), "{");
        assertThatThrownBy(() -> new StateFile(path).read())
                .isInstanceOf(LocalException.class)
                .hasMessageStartingWith("STATE_UNREADABLE: " + path);
    }

    @Test
    void any_instance_that_runs_is_asked_when_others_do_not() {
        var gone = new State.ServiceRun(1, new RunningProcess(US.pid(), "before"), 0, null);
        var well = new State.ServiceRun(2, US, 0, null);
        State state = State.NOTHING
                .with(new Instance(Service.USER, 1), gone)
                .with(new Instance(Service.USER, 2), well)
                .with(new Instance(Service.PAYMENT, 1), gone);
        assertThat(state.running(Service.USER)).contains(well);
        assertThat(state.running(Service.PAYMENT)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "none", textBlock = """
                    ?user=shop&password=a%26b&sslmode=require               | ?sslmode=require | shop | a&b  | none
                    ?user=shop&password=a&owner=keeper&ownerPassword=b%3D   | ''               | shop | a    | keeper b=
                    ''                                                      | ''               | ''   | ''   | none
                    """)
    void the_credentials_in_a_JDBC_URL_are_used_and_not_shown(
            String given, String shown, String user, String password, String owner) {
        var url = DatabaseAccess.of("jdbc:postgresql://db/orders" + given);
        assertThat(url.url()).isEqualTo("jdbc:postgresql://db/orders" + shown);
        assertThat(url.application()).isEqualTo(new DatabaseRole(user, password));
        assertThat(url.owner().map(it -> it.name() + " " + it.password())).isEqualTo(Optional.ofNullable(owner));
    }

    @Test
    void an_approver_keeps_its_permission(@TempDir Path approver) throws IOException {
        Files.writeString(approver.resolve("service.yml"), """
                name: fraud
                noun: fraud
                consumes: [%s]
                publishes: [order-approval.granted.v1, order-approval.refused.v1]
                run: node fraud.js
                """.formatted(ApprovalEvent.REQUESTED));
        var file = new StateFile(approver.resolve("state.json"));
        State state = State.NOTHING.with(AddedServiceReader.of(List.of(), List.of(approver)));

        file.write(state);

        assertThat(file.read()).isEqualTo(state);
    }
}
