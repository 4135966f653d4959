package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.errors.LocalException;
import dev.warren.system.commands.Logs.LogLine;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

class LogsTest {

    private static final String ORDER = "019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80";

    @TempDir
    Path folder;

    @Test
    void lines_of_several_instances_come_in_the_order_of_time_and_stack_traces_stay_with_their_entry() {
        log("order-service", """
                2026-11-20T23:59:59.900 INFO  a
                2026-11-21T00:00:00.200 WARN  c
                java.io.IOException: gone
                \tat somewhere
                2026-11-21T00:00:00.400 INFO  e
                """);
        log("payment-service-2", """
                2026-11-21T00:00:00.100 INFO  b
                2026-11-21T00:00:00.300 INFO  d
                """);
        log("mail-sink", "2026-11-21T00:00:00.000 not a service\n");

        assertThat(texts(null, null))
                .extracting(text -> text.substring(Math.max(0, text.length() - 9)))
                .containsExactly(
                        "0 INFO  a", "0 INFO  b", "0 WARN  c", "ion: gone", "somewhere", "0 INFO  d", "0 INFO  e");
    }

    @Test
    void a_service_is_all_of_its_instances_and_an_instance_is_one() {
        log("payment-service", "2026-11-21T00:00:00.100 one\n");
        log("payment-service-2", "2026-11-21T00:00:00.200 two\n");
        log("order-service", "2026-11-21T00:00:00.300 other\n");

        assertThat(texts("payment-service", null)).hasSize(2);
        assertThat(texts("payment-service-2", null)).containsExactly("2026-11-21T00:00:00.200 two");
    }

    @Test
    void of_one_order_there_is_what_mentions_it_stack_traces_included() {
        log("order-service", """
                2026-11-21T00:00:00.100 handled order=%s
                2026-11-21T00:00:00.200 handled order=another
                2026-11-21T00:00:00.300 failed order=%s
                \tat somewhere
                """.formatted(ORDER, ORDER));

        assertThat(texts(null, ORDER)).hasSize(3).last().isEqualTo("\tat somewhere");
    }

    @Test
    void a_printed_line_belongs_only_to_the_order_that_it_names() {
        String other = "019b2f51-08c4-7e5a-b7d3-000000000002";
        String user = "019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62";
        log(
                "order-service",
                "2026-11-21T00:00:09.000 placed order=%s\n".repeat(2).formatted(other, ORDER));
        log("user-service", """
                2026-11-21T00:00:00.100 failed for %1$s
                org.postgresql.util.PSQLException: ERROR: duplicate key %2$s
                  Detail: Key (order_id)=(%2$s) already exists.
                \tat somewhere
                Caused by: a clash with %2$s
                Traceback (most recent call last):
                  File "points.py", line 3, in paid
                ValueError: a clash with %2$s
                user %3$s has 5 points
                Error: no stock for %2$s
                and shipped
                paid %1$s
                """.formatted(ORDER, other, user));

        assertThat(texts("user-service", other)).containsExactly("Error: no stock for " + other, "and shipped");
        assertThat(texts("user-service", ORDER))
                .hasSize(10)
                .endsWith("user " + user + " has 5 points", "paid " + ORDER);
    }

    @Test
    void logbacks_own_time_format_begins_an_entry_too() {
        log("order-service", """
                2026-11-21 00:00:00,100 started
                2026-11-21 00:00:00,200 failed %s
                \tat somewhere
                2026-11-21 00:00:00,300 another
                """.formatted(ORDER));

        assertThat(texts(null, ORDER)).hasSize(2);
    }

    @Test
    void what_is_written_later_is_read_later_and_only_as_whole_lines() throws IOException {
        Path file = log("user-service", "2026-11-21T00:00:00.100 one\n2026-11-21T00:00:00.200 tw");
        try (var logs = Logs.in(folder, Service.ALL, null, null)) {
            assertThat(logs.next()).isPresent();
            assertThat(logs.next()).isEmpty();
            assertThat(logs.hasNext()).isFalse();
            Files.writeString(file, "o\n", StandardOpenOption.APPEND);
            assertThat(logs.hasNext()).isTrue();
            assertThat(logs.next()).map(LogLine::text).contains("2026-11-21T00:00:00.200 two");
        }
    }

    @Test
    void rotated_files_come_first_and_a_follower_misses_no_line_of_a_rotation() throws IOException {
        Files.writeString(folder.resolve("user-service.log.1"), "2026-11-21T00:00:00.100 one\n");
        Path file = log("user-service", "2026-11-21T00:00:00.200 two\n");
        try (var logs = Logs.in(folder, Service.ALL, null, null)) {
            assertThat(logs.next()).map(LogLine::text).contains("2026-11-21T00:00:00.100 one");
            assertThat(logs.next()).map(LogLine::text).contains("2026-11-21T00:00:00.200 two");
            assertThat(logs.hasNext()).isFalse();

            Files.writeString(file, "2026-11-21T00:00:00.300 three\n", StandardOpenOption.APPEND);
            Files.move(folder.resolve("user-service.log.1"), folder.resolve("user-service.log.2"));
            Files.move(file, folder.resolve("user-service.log.1"));
            assertThat(texts("user-service", null))
                    .as("before the new file exists")
                    .hasSize(3);
            log("user-service", "2026-11-21T00:00:00.400 four\n");

            assertThat(logs.next()).map(LogLine::text).contains("2026-11-21T00:00:00.300 three");
            assertThat(logs.next()).map(LogLine::text).contains("2026-11-21T00:00:00.400 four");
            assertThat(logs.hasNext()).isFalse();
        }
    }

    @Test
    void what_a_process_says_before_its_log_begins_comes_first() {
        log("order-service", "WARNING: a JVM has something to say\n2026-11-21T00:00:00.200 INFO  b\n");
        log("user-service", "2026-11-21T00:00:00.100 INFO  a\n");

        assertThat(texts(null, null)).first().asString().startsWith("WARNING");
    }

    @Test
    void a_service_that_is_none_and_a_folder_without_logs_are_told() {
        assertThatThrownBy(() -> Logs.in(folder, Service.ALL, "unknown-service", null))
                .isInstanceOf(LocalException.class)
                .hasMessageContaining("NO_SUCH_SERVICE")
                .hasMessageContaining("order-service");
        assertThatThrownBy(() -> Logs.in(folder.resolve("nowhere"), Service.ALL, null, null))
                .hasMessageContaining("./warren up");
    }

    @Test
    void each_service_has_its_colour_where_there_are_colours_and_no_line_controls_the_terminal() {
        var line = LogLine.after(null, "payment-service-2", "2026-11-21T00:00:00.100 \u001b[2J@|red x|@");

        assertThat(LogsCommand.prefix(line.instance(), Service.ALL, Ansi.OFF) + LogsCommand.shown(line))
                .isEqualTo("payment-service-2     2026-11-21T00:00:00.100 ?[2J@|red x|@");
        assertThat(LogsCommand.prefix(line.instance(), Service.ALL, Ansi.ON)).startsWith("\u001b[32mpayment-service-2");
    }

    @Test
    void the_search_for_an_order_parses_few_lines_and_finds_the_same_as_reading_all() {
        var random = new Random(7);
        String other = "01a2f685-4e78-7596-a2cb-be794b065951";
        List<String> usual = List.of(
                "2026-11-21T00:00:00.100 INFO  größer order=" + other,
                "\tat somewhere",
                "Traceback (most recent call last):",
                "  File points.py",
                "printed " + other,
                "");
        List<String> wanted = List.of(
                "2026-11-21T00:00:00.100 INFO  größer order=" + ORDER, "printed " + ORDER, "Caused by: " + ORDER);
        log(
                "order-service",
                Stream.generate(() -> random.nextInt(300) == 0 ? wanted : usual)
                        .map(lines -> lines.get(random.nextInt(lines.size())) + "\n")
                        .limit(60_000)
                        .collect(Collectors.joining()));

        List<LogLine> all = lines(null);
        try (var ofOrder = new OrderLines(ORDER, folder)) {
            assertThat(texts(null, ORDER))
                    .hasSizeGreaterThan(100)
                    .isEqualTo(all.stream()
                            .filter(ofOrder::includes)
                            .map(LogLine::text)
                            .toList());
        }
        assertThat(all).hasSize(60_000).noneMatch(it -> it.text().contains("\uFFFD"));
        assertThat(lines(ORDER)).hasSizeLessThan(6_000);
    }

    private List<LogLine> lines(String wanted) {
        try (var logs = Logs.in(folder, Service.ALL, null, wanted)) {
            return Stream.generate(logs::next)
                    .takeWhile(Optional::isPresent)
                    .map(Optional::orElseThrow)
                    .toList();
        }
    }

    private Path log(String label, String text) {
        try {
            return Files.writeString(folder.resolve(label + ".log"), text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private List<String> texts(String whose, String order) {
        var texts = new ArrayList<String>();
        try (var logs = Logs.in(folder, Service.ALL, whose, order);
                var ofOrder = new OrderLines(String.valueOf(order), folder)) {
            for (Optional<LogLine> line = logs.next(); line.isPresent(); line = logs.next()) {
                line.filter(it -> order == null || ofOrder.includes(it)).ifPresent(it -> texts.add(it.text()));
            }
        }
        return texts;
    }
}
