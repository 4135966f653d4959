package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ApprovalEvent;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApproversTest {

    @TempDir
    private Path folder;

    @Test
    void an_unlisted_approver_stops_the_start() throws IOException {
        var guests = List.of(approver("stock"));

        assertThatThrownBy(() -> Approvers.environment(Map.of(), PreviousStart.NONE, guests, List.of()))
                .hasMessageContainingAll("APPROVER_NOT_LISTED", "ORDERS_APPROVALS=stock,", "ORDERS_APPROVALS= to");
    }

    @Test
    void an_unlisted_approver_is_refused_before_its_build_if_its_file_describes_it() throws IOException {
        Files.writeString(folder.resolve("service.yml"), "{build: mvn package}");
        Approvers.checkBeforeBuild(Map.of(), PreviousStart.NONE, List.of(folder), List.of());

        approver("stock");
        assertThatThrownBy(() -> Approvers.checkBeforeBuild(Map.of(), PreviousStart.NONE, List.of(folder), List.of()))
                .hasMessageStartingWith("APPROVER_NOT_LISTED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "fraud", "fraud, stock"})
    void an_explicit_value_is_accepted_and_stays(String value) throws IOException {
        var guests = List.of(approver("stock"));
        var given = Map.of("ORDERS_APPROVALS", value);

        assertThat(Approvers.environment(given, PreviousStart.NONE, guests, List.of()))
                .isEqualTo(given);
        assertThat(Approvers.environment(Map.of(), previous(value, "stock"), guests, List.of()))
                .isEqualTo(given);
    }

    @Test
    void a_stored_value_does_not_excuse_an_approver_that_was_added_later() throws IOException {
        var guests = List.of(approver("stock"), approver("fraud"));

        assertThatThrownBy(() -> Approvers.environment(Map.of(), previous("stock", "stock"), guests, List.of()))
                .hasMessageContainingAll("the approver fraud,", "ORDERS_APPROVALS=fraud,stock");
    }

    @Test
    void a_removed_service_leaves_the_stored_list() {
        assertThat(Approvers.environment(Map.of(), previous("fraud,stock", "stock"), List.of(), List.of("stock")))
                .containsEntry("ORDERS_APPROVALS", "fraud");
    }

    @Test
    void a_value_that_an_earlier_release_did_not_store_must_be_given_again() {
        assertThatThrownBy(() -> Approvers.environment(Map.of(), previous(null), List.of(), List.of()))
                .hasMessageStartingWith("APPROVALS_UNKNOWN");
    }

    private static PreviousStart previous(String approvals, String... approvers) {
        return new PreviousStart(
                0,
                false,
                false,
                ChosenPorts.DEFAULT,
                Map.of(),
                Map.of(),
                List.of("ORDERS_APPROVALS"),
                approvals,
                List.of(approvers));
    }

    private Service approver(String name) throws IOException {
        Files.writeString(
                folder.resolve("service.yml"),
                "{name: %s, noun: %1$s, publishes: %s, run: ./it}".formatted(name, ApprovalEvent.GRANTED));
        return new Service(DescribedService.in(folder), Service.ALL.size());
    }
}
