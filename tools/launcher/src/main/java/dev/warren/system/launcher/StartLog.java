package dev.warren.system.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the cause of a failed start in a service's output, by leaving out what cannot be the cause. */
final class StartLog {

    private static final int MOST_BYTES = 1024 * 1024;
    private static final int MOST_LINES = 30;
    private static final int MOST_WARNINGS = 5;
    private static final int LONGEST_LINE = 1000;

    private static final Pattern TIME = Pattern.compile("^\\d[\\d:.,TZ+\\- ]{10,} ");
    private static final Pattern WARNING = Pattern.compile("\\b(WARN|WARNING|ERROR)\\b");
    private static final Pattern ROUTINE = Pattern.compile("[\\d:.,TZ+\\- ]{8,}+(\\[[^]]*] *)?(INFO|DEBUG|TRACE)\\b");

    /** A frame of Java or Node.js. The frames of Python precede its cause, so the limit on lines keeps that. */
    private static final Pattern FRAME = Pattern.compile("\\s+(at [^\\[].*|\\.\\.\\. \\d+ .*)");

    private static final Pattern OTHERS_FRAME = Pattern.compile("\\s+(\\.\\.\\. |at (java|jdk|sun|io|org|ch|reactor"
            + "|dev\\.warren\\.(?!orders|users|payments|notifications)\\w+|com\\.(zaxxer|rabbitmq|fasterxml))\\.)"
            + "|\\bnode:|/node_modules/|Unknown Source");

    private static final Pattern SETTINGS_ERROR = Pattern.compile("\\S+ ERROR +SettingsCheck +(.*)");
    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");

    private StartLog() {}

    /**
     * Returns indented lines for an error message, each after a line break.
     *
     * @param offset the length of the log before this start
     */
    static String cause(Path log, long offset) {
        List<String> cause = cause(read(log, offset));
        return cause.isEmpty() ? " it printed nothing." : indented(cause, "  ");
    }

    /** Like {@link #cause}, with only the warnings and errors of a service that is still starting. May be empty. */
    static String warnings(Path log, long offset) {
        return indented(
                cause(read(log, offset)).stream()
                        .filter(WARNING.asPredicate())
                        .sorted()
                        .limit(MOST_WARNINGS)
                        .toList(),
                "        ");
    }

    private static List<String> read(Path log, long offset) {
        long length = log.toFile().length();
        int bytes = (int) Math.min(MOST_BYTES, length < offset ? length : length - offset);
        try (var output = RotatingLog.fromEnd(log, bytes)) {
            String text = new String(output.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
            // The first line of a longer output is incomplete.
            return COLOR.matcher(text)
                    .replaceAll("")
                    .lines()
                    .skip(bytes == MOST_BYTES ? 1 : 0)
                    .toList();
        } catch (IOException e) {
            return List.of("Its log cannot be read: " + e.getMessage());
        }
    }

    private static String indented(List<String> lines, String indent) {
        return lines.stream().map(it -> "\n" + indent + shown(it)).collect(Collectors.joining());
    }

    private static List<String> cause(List<String> lines) {
        List<String> refused = refusedSettings(lines);
        if (!refused.isEmpty()) {
            return refused;
        }
        var kept = new LinkedHashSet<String>();
        boolean hasOwnFrame = false;
        for (String line : lines) {
            if (!FRAME.matcher(line).matches()) {
                hasOwnFrame = false;
                if (!line.isBlank() && !ROUTINE.matcher(line).lookingAt()) {
                    // Without its time, a line that each retry repeats is kept once.
                    kept.addLast(TIME.matcher(line).replaceFirst(""));
                }
            } else if (!hasOwnFrame && !OTHERS_FRAME.matcher(line).find()) {
                hasOwnFrame = true;
                kept.addLast(line);
            }
        }
        List<String> all = kept.isEmpty() ? lines : new ArrayList<>(kept);
        return all.subList(Math.max(0, all.size() - MOST_LINES), all.size());
    }

    /** Returns the messages of the last start if it ended because of its settings, and otherwise nothing. */
    private static List<String> refusedSettings(List<String> log) {
        var messages = new ArrayList<String>();
        for (String line : log.reversed()) {
            Matcher error = SETTINGS_ERROR.matcher(line);
            if (!error.matches()) {
                break;
            }
            messages.addFirst(error.group(1));
            if (error.group(1).startsWith("SETTINGS: ")) {
                break;
            }
        }
        return messages;
    }

    /** Spring puts the innermost cause at the end of a long line. */
    private static String shown(String line) {
        String text = line.replaceAll("[\\p{Cntrl}&&[^\\t]]", "?");
        return text.length() <= LONGEST_LINE
                ? text
                : text.substring(0, LONGEST_LINE / 2) + " … " + text.substring(text.length() - LONGEST_LINE / 2);
    }
}
