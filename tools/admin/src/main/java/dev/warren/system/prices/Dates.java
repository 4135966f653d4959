package dev.warren.system.prices;

import dev.warren.orders.prices.Price;
import java.text.Format;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the dates of one file. Its unambiguous dates decide whether the day or the month comes first in the others.
 *
 * @param orders the orders of day and month that the file uses, as patterns
 */
record Dates(Set<String> orders, ZoneId zone) {
    private static final int NEVER = 9999;
    private static final Pattern ISO = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern SLASHED = Pattern.compile("(\\d\\d?)[/-](\\d\\d?)[/-]\\d+");
    private static final Pattern CLOCK = Pattern.compile("(?i)[ T](\\d\\d?:\\d\\d(?::\\d\\d)?)$");
    private static final List<DateTimeFormatter> PLAIN =
            formats("uuuu M d", "uuuuMMdd", "d MMM uuuu", "d MMMM uuuu", "MMM d uuuu", "MMMM d uuuu", "d MMM uu");
    private static final Map<String, List<DateTimeFormatter>> BY_ORDER =
            Map.of("d M", formats("d M uuuu", "d M uu"), "M d", formats("M d uuuu", "M d uu"));

    static Dates of(List<String> days, ZoneId zone) {
        var orders = new HashSet<String>();
        days.stream().map(SLASHED::matcher).filter(Matcher::lookingAt).forEach(it -> {
            if (Integer.parseInt(it.group(1)) > 12) {
                orders.add("d M");
            } else if (Integer.parseInt(it.group(2)) > 12) {
                orders.add("M d");
            }
        });
        return new Dates(orders, zone);
    }

    /** Returns the text that {@link #time} reads as this instant: a day if possible. */
    static String format(@Nullable Instant time, boolean isEnd, ZoneId zone) {
        if (time == null) {
            return "";
        }
        LocalDate day = LocalDate.ofInstant(time, zone);
        return day.getYear() < NEVER && day.atStartOfDay(zone).toInstant().equals(time)
                ? day.minusDays(isEnd ? 1 : 0).toString()
                : time.toString();
    }

    /** @param isEnd whether a day stands for its end */
    @Nullable
    Instant time(String cell, boolean isEnd) {
        if (cell.isEmpty() || cell.equals("-")) {
            return null;
        }
        try {
            if (cell.matches("(?i).*:.*(Z|[+-]\\d\\d:\\d\\d)")) {
                return OffsetDateTime.parse(cell.replace(' ', 'T')).toInstant();
            }
            Matcher clock = CLOCK.matcher(cell);
            LocalTime time = clock.find()
                    ? LocalTime.parse(clock.group(1), DateTimeFormatter.ofPattern("H:mm[:ss]", Locale.ROOT))
                    : LocalTime.MIDNIGHT;
            LocalDate day = day(clock.replaceFirst(""));
            // Spreadsheets add a midnight to what was typed as a day, and 9999 is how people write never.
            if (isEnd && day.getYear() == NEVER) {
                return null;
            }
            Instant instant = day.plusDays(isEnd && time.equals(LocalTime.MIDNIGHT) ? 1 : 0)
                    .atTime(time)
                    .atZone(zone)
                    .toInstant();
            // East of Greenwich, 1900-01-01 begins in the year 1899 of UTC.
            return day.getYear() == 1900 && instant.isBefore(Price.EARLIEST) ? Price.EARLIEST : instant;
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "%s must be an unambiguous date such as 2027-03-04 but was \"%s\""
                            .formatted(isEnd ? "until" : "from", cell),
                    e);
        }
    }

    private LocalDate day(String cell) {
        // Trying every format takes most of the time for a large file.
        if (ISO.matcher(cell).matches()) {
            return LocalDate.parse(cell);
        }
        Set<String> possible = cell.contains(".") ? Set.of("d M") : orders.size() == 1 ? orders : BY_ORDER.keySet();
        String words = cell.replaceAll("[-/., ]+", " ");
        var days = Stream.concat(
                        PLAIN.stream(), possible.stream().map(BY_ORDER::get).flatMap(List::stream))
                .map(it -> it.toFormat(LocalDate::from))
                .map(it -> whole(it, words))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        if (days.size() != 1) {
            throw new DateTimeException("Expected exactly one possible date but found " + days);
        }
        return days.getFirst();
    }

    private static Optional<LocalDate> whole(Format format, String words) {
        var at = new ParsePosition(0);
        return Optional.ofNullable((LocalDate) format.parseObject(words, at))
                .filter(it -> at.getIndex() == words.length());
    }

    private static List<DateTimeFormatter> formats(String... patterns) {
        return Stream.of(patterns)
                .map(it -> new DateTimeFormatterBuilder()
                        .parseCaseInsensitive()
                        .appendPattern(it)
                        .toFormatter(Locale.US)
                        .withResolverStyle(ResolverStyle.STRICT))
                .toList();
    }
}
