package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import dev.warren.local.Await;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.fixtures.Recording;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedRig.class)
@Tag("slow")
class FixtureCommandIT {

    private static final long SEED = TestSeed.of(FixtureCommandIT.class, 1);
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    @Test
    void it_replays_names_and_files_and_prints_a_diff_for_a_changed_or_missing_event(@TempDir Path folder)
            throws Exception {
        List<FlowEvent> declined = Flow.named("payment-declined").events();
        Path changed = Files.write(
                folder.resolve("changed.jsonl"),
                declined.stream()
                        .map(it -> it.isA("user.credit-released") ? it.with("sequence", "5") : it)
                        .map(FlowEvent::toString)
                        .toList());
        // Without the cancellation, the service never releases the credit.
        Path missing = Files.write(
                folder.resolve("missing.jsonl"),
                declined.stream()
                        .filter(it -> !it.isA("order.cancelled"))
                        .map(FlowEvent::toString)
                        .toList());

        Process process = fixture(
                List.of("--service", "user-service", "unknown-user", changed.toString(), missing.toString()),
                "WARREN_TEST_(AMQP_.*|DATA)");
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output)
                .containsSubsequence(
                        "ok      unknown-user.jsonl",
                        "FAILED  changed.jsonl",
                        "-  \"sequence\" : \"5\",",
                        "+  \"sequence\" : \"2\",",
                        "FAILED  missing.jsonl",
                        "-  \"type\" : \"user.credit-released.v1\",",
                        "FIXTURE_FAILED");
        assertThat(process.waitFor()).isEqualTo(1);
    }

    @Test
    void the_recording_of_every_generated_order_passes_in_all_services(Rig system, @TempDir Path folder)
            throws Exception {
        List<String> orders;
        try (var broker = system.broker().administrator().newConnection()) {
            var generated = new GeneratedOrders(system.edge("order-service"), broker.createChannel(), new Random(SEED));
            orders = generated.generate(12);
            assertThat(generated.accepted()).containsExactly(GeneratedOrders.Action.values());
        }
        assertThat(new Quiescence(system.live(), Broker.FIGURES_AGE).await(Await.LIMIT))
                .isEmpty();
        var files = new ArrayList<String>();
        for (String order : orders) {
            List<FlowEvent> events =
                    Recording.of(UUID.fromString(order), system.broker().administrator(), Await.LIMIT);
            String text = events.stream().map(FlowEvent::toString).collect(Collectors.joining("\n"));
            // Without security, every caller is staff. A customer's cancellation differs only in two fields.
            boolean byCustomer = files.size() % 2 == 0 && !text.contains("order.fulfilled");
            Path file = folder.resolve(order + ".jsonl");
            String ofCustomer = text.replace(",\"byStaff\":true", "").replace("BY_STAFF", "BY_CUSTOMER");
            files.add(Files.writeString(file, byCustomer ? ofCustomer : text).toString());
        }

        // The other test shows that the command can start a database.
        Process process = fixture(files, "WARREN_TEST_(AMQP_.*|DATA|POSTGRES)");

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("Every service published the recorded events.");
        assertThat(process.waitFor()).isZero();
    }

    /** @param inherited matches the variables by which the command shares the servers of the tests */
    private static Process fixture(List<String> arguments, String inherited) throws IOException {
        ProcessBuilder command = Script.warren(
                PROJECT, Stream.concat(Stream.of("fixture"), arguments.stream()).toArray(String[]::new));
        System.getenv().forEach((name, value) -> {
            if (name.matches(inherited)) {
                command.environment().put(name, value);
            }
        });
        return command.start();
    }
}
