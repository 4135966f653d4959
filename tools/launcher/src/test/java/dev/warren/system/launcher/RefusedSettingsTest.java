package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is told of a process that did not start: its last words, and of refused settings only what was said of them. */
class RefusedSettingsTest {

    /** More than any text in memory may have; takes no room on the disk. */
    private static final long YEARS_OF_LOG = 3L << 30;

    private static final String REFUSED = """
            2026-12-19T21:49:02.555 ERROR SettingsCheck      SETTINGS: The service cannot start because of invalid settings (1). Correct the following and restart:
            2026-12-19T21:49:02.557 ERROR SettingsCheck      RABBITMQ_PORT: rabbitmq.port must be of type int but was "abc"
            """;

    @TempDir
    private Path folder;

    private String told(long after, String end) throws IOException {
        Path log = folder.resolve("order-service.log");
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(after);
            file.write(end.getBytes(StandardCharsets.UTF_8));
        }
        return StartLog.cause(log, 0);
    }

    @Test
    void the_last_lines_of_a_log_are_told_however_long_it_is() throws IOException {
        assertThat(told(YEARS_OF_LOG, "\nthe port is taken\nso it ended\n"))
                .isEqualTo("\n  the port is taken\n  so it ended");
    }

    @Test
    void the_words_of_the_last_start_are_told_alone() throws IOException {
        assertThat(told(0, REFUSED + REFUSED))
                .isEqualTo(REFUSED.lines()
                        .map(line -> "\n  " + line.substring(line.indexOf("SettingsCheck      ") + 19))
                        .collect(Collectors.joining()));
    }

    @Test
    void a_refusal_of_an_earlier_start_is_not_why_this_one_ended() throws IOException {
        assertThat(told(0, REFUSED + "2026-12-19T21:50:02.557 ERROR Micronaut  Address already in use\n"))
                .contains("ERROR SettingsCheck", "Address already in use");
    }
}
