package dev.warren.system.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** Ids and times as people type and paste them. What could mean two things is refused. */
public final class Typed {

    private static final Pattern AROUND = Pattern.compile("^[\\p{Z}\\p{C}\"'{(<]+|[\\p{Z}\\p{C}\"'})>,;]+$");
    private static final Pattern ID =
            Pattern.compile("(?:urn:uuid:)?([0-9a-f]{8})-?([0-9a-f]{4})-?([0-9a-f]{4})-?([0-9a-f]{4})-?([0-9a-f]{12})");
    private static final Pattern WITHOUT_ZONE =
            Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}(T[0-9]{2}:[0-9]{2}(:[0-9]{2}(\\.[0-9]+)?)?)?");

    private Typed() {}

    /** An id in any case, with or without hyphens, quotes, braces or {@code urn:uuid:}. */
    public static UUID id(String typed) {
        // Word processors replace hyphens.
        String plain = bare(typed).replaceAll("\\p{Pd}", "-").toLowerCase(Locale.ROOT);
        var parts = ID.matcher(plain);
        if (!parts.matches()) {
            throw new TypeConversionException(
                    "'%s' is not a valid id. Expected a UUID such as 019df200-5000-73c0-a4ea-6bb657efb7f0"
                            .formatted(typed));
        }
        return UUID.fromString(parts.replaceAll("$1-$2-$3-$4-$5"));
    }

    /** A time with its zone, with or without seconds. */
    public static Instant time(String typed) {
        String plain = bare(typed).toUpperCase(Locale.ROOT).replaceFirst("\\p{Z}+", "T");
        try {
            return OffsetDateTime.parse(plain).toInstant();
        } catch (DateTimeException e) {
            String problem = WITHOUT_ZONE.matcher(plain).matches()
                    ? "'%s' lacks a time zone or a time of day. Write 2026-11-21T18:00:00Z for UTC,"
                            + " or an offset such as +01:00 instead of Z"
                    : "'%s' is not a valid time. Expected a value such as 2026-11-21T18:00:00Z";
            throw new TypeConversionException(problem.formatted(typed));
        }
    }

    private static String bare(String typed) {
        return AROUND.matcher(typed).replaceAll("");
    }
}
