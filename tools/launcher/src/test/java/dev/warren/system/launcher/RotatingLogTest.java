package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotatingLogTest {

    @TempDir
    Path folder;

    @Test
    void a_service_keeps_five_files_and_a_follower_reads_every_line_once() throws Exception {
        Path log = Files.createDirectory(folder.resolve("my shop (copy)")).resolve("stock.log");
        LoggerContext service = serviceLoggingTo(log, 500);
        var followed = new StringBuilder();
        try (var follower = RotatingLog.fromStart(log)) {
            for (int line = 0; line < 200; line++) {
                service.getLogger("Stock").info("line {}", line);
                // Two or three rotations happen between reads.
                if (line % 25 == 24) {
                    followed.append(text(follower));
                }
            }
        } finally {
            service.stop();
        }

        assertThat(numbers(followed.toString()))
                .isEqualTo(IntStream.range(0, 200).boxed().toList());
        assertThat(log.getParent().toFile().list())
                .containsExactlyInAnyOrder("stock.log", "stock.log.1", "stock.log.2", "stock.log.3", "stock.log.4");
        try (var kept = RotatingLog.fromStart(log)) {
            assertThat(numbers(text(kept))).isSorted().hasSizeBetween(30, 60).endsWith(199);
        }
    }

    @Test
    void a_service_writes_to_its_standard_output_if_logback_would_reject_the_path() {
        assertThat(RotatingLog.flags(folder.resolve("100% mine/stock.log"))).isEmpty();
    }

    @Test
    void the_end_of_a_log_includes_the_rotated_file_before_it() throws IOException {
        Files.writeString(folder.resolve("stock.log.2"), "oldest\n");
        Files.writeString(folder.resolve("stock.log.1"), "first\ncause\n");
        Path log = Files.writeString(folder.resolve("stock.log"), "end\n");

        try (var tail = RotatingLog.fromEnd(log, 10)) {
            assertThat(text(tail)).isEqualTo("cause\nend\n");
        }
    }

    @Test
    void a_full_log_is_rotated_before_a_start_and_the_oldest_file_is_dropped() throws IOException {
        Path log = Files.writeString(folder.resolve("stock.log"), "small");
        Files.writeString(folder.resolve("stock.log.3"), "older");
        Files.writeString(folder.resolve("stock.log.4"), "oldest");
        RotatingLog.rotateIfFull(log);
        assertThat(log).hasContent("small");

        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.setLength(RotatingLog.MAX_BYTES);
        }
        RotatingLog.rotateIfFull(log);

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("stock.log.1", "stock.log.4");
        assertThat(folder.resolve("stock.log.4")).hasContent("older");
    }

    /** The services' Logback configuration with the flags of {@code up}, but a smaller limit. */
    private static LoggerContext serviceLoggingTo(Path log, int maxBytes) throws Exception {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        for (String flag : RotatingLog.flags(log)) {
            String[] property = flag.substring("-D".length()).split("=", 2);
            context.putProperty(property[0], property[1]);
        }
        context.putProperty("local.log.max-bytes", Integer.toString(maxBytes));
        context.putProperty("local.log.check-interval", "0");
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(RotatingLogTest.class.getResource("/logback.xml"));
        return context;
    }

    private static String text(RotatingLog log) throws IOException {
        return new String(log.readAllBytes(), StandardCharsets.UTF_8);
    }

    private static List<Integer> numbers(String lines) {
        return lines.lines()
                .map(line -> Integer.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                .toList();
    }
}
