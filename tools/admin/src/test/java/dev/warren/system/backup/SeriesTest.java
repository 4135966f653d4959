package dev.warren.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.backup.Series.Backup;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SeriesTest {

    @Test
    void the_newest_backup_stays_although_its_verification_was_interrupted() {
        assertThat(superseded("interrupted 2", "interrupted 1", "verified")).containsExactly("interrupted 1");
    }

    @Test
    void the_newest_damaged_backup_stays_until_a_later_one_is_verified() {
        assertThat(superseded("interrupted", "damaged 2", "damaged 1", "verified"))
                .containsExactly("damaged 1");
        assertThat(superseded("verified 2", "interrupted", "damaged", "verified 1"))
                .containsExactly("interrupted", "damaged");
    }

    private static List<String> superseded(String... newestFirst) {
        List<Backup> backups = Stream.of(newestFirst)
                .map(it -> new Backup(it, Instant.EPOCH, "", 0, it.startsWith("verified"), it.startsWith("damaged")))
                .toList();
        return new Series("shop", "1", "archive", null, backups)
                .superseded().stream().map(Backup::label).toList();
    }
}
