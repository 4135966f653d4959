package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JournalAgeIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    JournalAgeIT() throws SQLException {}

    @Test
    void the_gauge_reports_the_age_of_the_oldest_event() throws Exception {
        workshop.start(workshop.service());
        var age = workshop.meters.get("warren.journal.oldest.age").gauge();
        assertThat(age.value()).isNaN();
        Instant before = Instant.now();
        workshop.publish(new Job("first"));
        Instant after = Instant.now();

        await().until(() -> !Double.isNaN(age.value()));

        long least = Duration.between(after, Instant.now()).toSeconds() - 1;
        assertThat(age.value())
                .isBetween(
                        (double) least, Duration.between(before, Instant.now()).toSeconds() + 2.0);
    }
}
