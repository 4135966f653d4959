package dev.warren.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PermitsTest {
    @Test
    void they_grow_to_a_limit_while_the_machine_is_idle_and_fall_back_at_once(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("permits"), new byte[3]);
        var sizes = new ArrayList<Long>();

        try (var permits = new Permits(file.toString())) {
            for (double load : new double[] {0.5, 0.5, 0.5, 0.95, -1, 0.5}) {
                permits.adjust(load);
                sizes.add(Files.size(file));
            }
        }

        assertThat(sizes).containsExactly(4L, 5L, 5L, 3L, 3L, 4L);
        assertThat(file).hasSize(3);
    }
}
