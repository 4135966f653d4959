package dev.warren.edge.paging;

import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.SafeValues;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A range of days in a query, as the range of the ids that begin with a time on those days.
 *
 * @param first the lowest id; null if the range has no first day
 * @param end the lowest id after the range; null if it has no last day
 * @since 0.1.0
 */
public record Days(@Nullable UUID first, @Nullable UUID end) {

    private static final int UUID_TIME_SHIFT = 16;

    /** Both days are included, and either may be omitted. */
    public static Days between(@Nullable String from, @Nullable String to, ZoneId zone) {
        LocalDate first = from == null ? null : parse("from", from);
        LocalDate last = to == null ? null : parse("to", to);
        if (first != null && last != null && last.isBefore(first)) {
            throw ProblemException.invalid("to", to, "must not be before from (%s) but was %s".formatted(first, last));
        }
        return new Days(
                first == null ? null : firstId(first, zone), last == null ? null : firstId(last.plusDays(1), zone));
    }

    /** Returns UTC if the name is null. */
    public static ZoneId zone(@Nullable String name) {
        try {
            return name == null ? ZoneOffset.UTC : ZoneId.of(name);
        } catch (DateTimeException e) {
            throw ProblemException.invalid(
                    "zone", name, "must be a time zone such as Europe/Berlin" + SafeValues.butWas("zone", name));
        }
    }

    private static UUID firstId(LocalDate day, ZoneId zone) {
        return new UUID(Math.max(0, day.atStartOfDay(zone).toInstant().toEpochMilli()) << UUID_TIME_SHIFT, 0);
    }

    private static LocalDate parse(String name, String text) {
        var refusal = ProblemException.invalid(
                name, text, "must be a date such as 2026-12-24" + SafeValues.butWas(name, text));
        if (!text.matches("\\d{4}-\\d\\d-\\d\\d")) {
            throw refusal;
        }
        try {
            return LocalDate.parse(text);
        } catch (DateTimeParseException e) {
            throw refusal;
        }
    }
}
