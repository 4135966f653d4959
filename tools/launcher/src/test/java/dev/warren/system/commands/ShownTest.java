package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.Await;
import dev.warren.system.commands.WatchCommand.Lanes;
import dev.warren.system.launcher.ServicePart;
import dev.warren.system.launcher.Steps;
import dev.warren.system.shop.Service;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Help.Ansi;

/** What people read while something starts, and of events as they flow. */
class ShownTest {

    private static final String CAPTURED = """
            {"specversion":"1.0","type":"payment.captured.v1","source":"/payment-service","time":"2026-05-04T08:00:00.1234Z",
             "correlationid":"019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80","data":{"amount":{"amount":"12.50","currency":"EUR"}}}""";

    private final Lanes plain = new Lanes(Service.ALL, Ansi.OFF, ZoneOffset.UTC);
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Steps steps = new Steps(new PrintStream(bytes, true, StandardCharsets.UTF_8), false);

    @Test
    void an_event_tells_when_which_order_what_and_how_much_in_the_lane_and_colour_of_its_speaker() {
        assertThat(plain.line(CAPTURED)).isEqualTo("08:00:00.123  2a9e4b80          payment.captured.v1  12.50 EUR");
        assertThat(new Lanes(Service.ALL, Ansi.ON, ZoneOffset.UTC).line(CAPTURED))
                .contains("\u001b[32m");
    }

    @Test
    void an_event_without_order_and_time_by_an_unknown_speaker_has_a_line_too_and_none_controls_the_terminal() {
        assertThat(plain.line("{\"type\":\"points.earned.v1\",\"source\":\"/points-service\",\"data\":{}}"))
                .endsWith("points.earned.v1")
                .startsWith(" ");
        assertThat(plain.line("{\"type\":\"a\\u001b[2J\",\"source\":\"x\",\"data\":{\"reason\":\"@|red b\\n|@\"}}"))
                .doesNotContain("\u001b", "\n", "@");
    }

    @ParameterizedTest
    @CsvSource({
        "user.credit-limit-changed.v1, creditLimit, true, no limit",
        "user.credit-limit-changed.v1, creditLimit, false, 0.00 EUR",
        "user.credit-released.v1, amount, false, nothing was reserved",
        "order.confirmed.v1, total, false, 0.00 EUR"
    })
    void a_zero_that_stands_for_no_amount_is_shown_in_words(String type, String field, boolean unlimited, String end) {
        String event = """
                {"type":"%s","data":{"%s":{"amount":"0.00","currency":"EUR"}%s}}""";
        assertThat(plain.line(event.formatted(type, field, unlimited ? ",\"unlimited\":true" : "")))
                .endsWith(type + "  " + end);
    }

    @Test
    void a_step_is_one_line_and_notes_stand_between_what_begins_and_what_came_of_it() {
        steps.step("database", () -> "PostgreSQL");
        steps.step("broker", () -> {
            steps.note("Setting up erlang-base");
            return "RabbitMQ";
        });
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .satisfiesExactly(
                        line -> assertThat(line).matches(" {2}database +PostgreSQL \\(\\d+\\.\\d s\\)"),
                        line -> assertThat(line.strip()).isEqualTo("broker"),
                        line -> assertThat(line).isEqualTo("      Setting up erlang-base"),
                        line -> assertThat(line).startsWith("  broker                 RabbitMQ ("));
    }

    @ParameterizedTest
    @CsvSource({"up, the queue is not there, ': broker: the queue is not there'", "up, up, ''"})
    void of_what_a_service_says_of_its_health_the_trouble_is_told(String database, String broker, String told)
            throws JsonProcessingException {
        assertThat(ServicePart.problem(new ObjectMapper().readTree("""
                {"details": {"messaging": {"details": {"database": "%s", "broker": "%s"}}}}
                """.formatted(database, broker))))
                .isEqualTo(told);
        assertThat(ServicePart.problem(new ObjectMapper().readTree("{\"status\": \"DOWN\"}")))
                .isEmpty();
    }

    @Test
    void in_a_terminal_the_seconds_of_a_long_step_are_counted_on_its_line() {
        new Steps(new PrintStream(bytes, true, StandardCharsets.UTF_8), true).step("broker", () -> {
            Await.until(
                    Duration.ofMinutes(2),
                    () -> bytes.toString(StandardCharsets.UTF_8).endsWith(" s"));
            return "runs";
        });

        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .matches("  broker +(\r  broker +\\d+ s)+\r  broker +runs \\(.+ s\\)\n");
    }
}
