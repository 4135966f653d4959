package dev.warren.system.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.ApprovalEvent;
import dev.warren.internal.amqp.ServiceNeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApproverPermissionsTest {

    private static final String ANSWERS = "order-approval.granted.v1, order-approval.refused.v1";

    @TempDir
    private Path folder;

    @Test
    void only_a_service_that_lists_an_answer_may_write_to_the_exchange_of_the_answers() throws IOException {
        String approver = writePermission(publishing(ANSWERS));

        assertThat("order-approval.events").matches(approver).doesNotMatch(writePermission(publishing("")));
        assertThat("order.events").doesNotMatch(approver);
    }

    @Test
    void no_other_type_is_exempt_from_the_services_prefix() {
        for (String type : List.of(ApprovalEvent.REQUESTED, "order-approval.revoked.v1")) {
            assertThatThrownBy(() -> publishing(type)).hasMessageContainingAll(type, "event prefix");
        }
    }

    @Test
    void the_line_with_the_answers_is_required_if_the_code_publishes_them() throws IOException {
        var needs = new ServiceNeeds("fraud", Set.of(), Map.of(), ApprovalAnswers.TYPES, Set.of());
        var missing = new MissingLines(publishing(""), needs);

        assertThat(missing.lines()).containsExactly("publishes: [" + ANSWERS + "]");
        assertThat(missing.areRequired()).isTrue();
        assertThat(new MissingLines(publishing(ANSWERS), needs).areRequired()).isFalse();
    }

    @Test
    void a_participant_constant_that_would_send_answers_to_its_own_exchange_is_refused() throws IOException {
        Files.createDirectories(folder.resolve("target/classes"));
        Files.writeString(
                folder.resolve("pom.xml"),
                "<mainClass>%s</mainClass>".formatted(DescribedServiceTest.Program.class.getName()));
        Files.writeString(folder.resolve("service.yml"), "publishes: [" + ANSWERS + "]");

        assertThatThrownBy(() -> DescribedService.in(folder))
                .hasMessageContainingAll("BAD_DESCRIPTION", "points.events instead of order-approval.events");
    }

    private DescribedService publishing(String types) throws IOException {
        Files.writeString(
                folder.resolve("service.yml"),
                "{name: fraud, noun: fraud, consumes: [%s], publishes: [%s], run: node fraud.js}"
                        .formatted(ApprovalEvent.REQUESTED, types));
        return DescribedService.in(folder);
    }

    private static String writePermission(DescribedService service) throws IOException {
        return new ObjectMapper()
                .readTree(SystemTopology.definitions("v", List.of(service)))
                .at("/permissions/0/write")
                .asText();
    }
}
