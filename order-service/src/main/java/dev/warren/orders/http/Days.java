package dev.warren.orders.http;

import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.Shown;
import dev.warren.orders.storage.Orders.Condition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Selects the orders of a range of days by their ids, which begin with the time at which they were placed. */
public final class Days {

    private static final int UUID_TIME_SHIFT = 16;

    private Days() {}

    /** Both days are included, and either may be omitted. */
    public static Condition between(@Nullable String from, @Nullable String to, ZoneId zone) {
        LocalDate first = from == null ? null : parse("from", from);
        LocalDate last = to == null ? null : parse("to", to);
        if (first != null && last != null && last.isBefore(first)) {
            throw ProblemException.invalid("to", to, "must not be before from (%s) but was %s".formatted(first, last));
        }
        Condition since = first == null ? Condition.ANY : Condition.of("id >= ?", firstId(first, zone));
        return last == null ? since : since.and(Condition.of("id < ?", firstId(last.plusDays(1), zone)));
    }

    /** Returns UTC if the name is null. */
    public static ZoneId zone(@Nullable String name) {
        try {
            return name == null ? ZoneOffset.UTC : ZoneId.of(name);
        } catch (DateTimeException e) {
            throw ProblemException.invalid(
                    "zone", name, "must be a time zone such as Europe/Berlin" + Shown.butWas("zone", name));
        }
    }

    private static UUID firstId(LocalDate day, ZoneId zone) {
        return new UUID(Math.max(0, day.atStartOfDay(zone).toInstant().toEpochMilli()) << UUID_TIME_SHIFT, 0);
    }

    private static LocalDate parse(String name, String text) {
        var refusal =
                ProblemException.invalid(name, text, "must be a date such as 2026-12-24" + Shown.butWas(name, text));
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
