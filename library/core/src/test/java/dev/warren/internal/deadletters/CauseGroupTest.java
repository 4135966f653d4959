package dev.warren.internal.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.decider.BatchTooLargeException;
import dev.warren.internal.events.Subjects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CauseGroupTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no rye for loaf 0198c0de-0000-7000-8000-000000000001 | no rye for loaf …
            no mailbox for ana.lima@example.org                  | no mailbox for …
            order A-404 is unknown                               | order … is unknown
            voucher code 123456789 costs $5 \\ more             | voucher code … costs $… \\ more
            HTTP 503 for order 4711                              | HTTP 503 for order …
            the carrier responded with 401                       | the carrier responded with 401
            Status Code: 429; Request ID: 4X7                    | Status Code: 429; Request ID: …
            com.example.S3Exception: 404 for key 12              | com.example.S3Exception: 404 for key …
            SQLSTATE 40P01, error E1042                          | SQLSTATE 40P01, error E1042
            """)
    void ids_are_left_out_and_codes_stay(String reason, String label) {
        assertThat(CauseGroup.label(reason)).isEqualTo(label);
    }

    @Test
    void the_version_of_the_groups_own_type_stays() {
        assertThat(CauseGroup.label("job.v1 with id 17 is no job.v12", "job.v1"))
                .isEqualTo("job.v1 with id … is no job.…");
    }

    @Test
    void an_exception_that_has_moved_stays_in_the_group_that_earlier_releases_stored() {
        String stored = "cannot be handled: dev.warren.messaging.batch.BatchTooLargeException: too large";
        String current = "cannot be handled: " + BatchTooLargeException.class.getName() + ": too large";

        assertThat(CauseGroup.hash("shop", "job.v1", current))
                .isEqualTo(Subjects.id("shop job.v1 " + stored).getMostSignificantBits());
    }
}
