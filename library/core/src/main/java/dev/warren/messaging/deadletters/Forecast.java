package dev.warren.messaging.deadletters;

import java.util.List;
import java.util.Map;

/**
 * The predicted result of a redrive, based on the current code and data. See {@link DeadLetters#forecast}.
 *
 * @param matching the number of parked dead letters that match the filter
 * @param failing the number that would fail again, by cause: reasons that differ only in ids and numbers count as one
 * @param skipped the number that were not tried, because the work of a non-transactional handler cannot be rolled back,
 *     because only other instances have their handler, or because they are events that the broker refused
 * @param warnings what a recovery would repeat, as sentences; empty for a redrive
 * @since 0.1.0
 */
public record Forecast(long matching, Map<String, Long> failing, long skipped, List<String> warnings) {

    /** Returns the number of dead letters that would be handled successfully. */
    public long handled() {
        return matching
                - skipped
                - failing.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns a summary such as {@code 412 of 415 would be handled; 3 would fail again: no such user}. */
    @Override
    public String toString() {
        var words = new StringBuilder("%s of %s would be handled".formatted(handled(), matching));
        failing.forEach((reason, letters) -> words.append("; %s would fail again: %s".formatted(letters, reason)));
        if (skipped > 0) {
            words.append(
                    "; %s skipped because their handler is non-transactional or in another instance, or they were never published"
                            .formatted(skipped));
        }
        warnings.forEach(it -> words.append(". ").append(it));
        return words.toString();
    }
}
