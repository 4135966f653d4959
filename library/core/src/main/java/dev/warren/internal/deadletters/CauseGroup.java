package dev.warren.internal.deadletters;

import dev.warren.internal.events.Subjects;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the dead letters of one group have in common: their reason without its ids, numbers and e-mail addresses. Status
 * codes, error codes and the names of exceptions stay, because they call for different treatment. Stored hashes depend
 * on these rules, so a change needs a migration that resets {@code indexed_version}.
 */
public final class CauseGroup {

    private static final int LONGEST = 2_000;

    private static final Pattern WORD = Pattern.compile("[\\w+-]++(?:\\.[\\w+-]++)*+@[\\w.-]*\\w|[\\w-]++");
    private static final Pattern VARIES = Pattern.compile("[0-9@]");
    private static final Pattern EXCEPTION = Pattern.compile("[A-Z]\\w*(Exception|Error)");
    private static final Pattern CODE = Pattern.compile("[0-9][0-9A-Z]{0,4}|[A-Z]{1,4}-?[0-9]{1,5}");
    private static final Pattern BEFORE_CODE = Pattern.compile(
            "(?i)(http|http/[0-9.]+|status|code|error|errno|sqlstate|exception|answered|returned|responded)( with| is| was)?\\W{1,4}$");
    private static final int LONGEST_BEFORE_CODE = 20;

    private static final Pattern INTERNAL_CLASS = Pattern.compile("dev\\.warren\\.internal\\.\\w+\\.(\\w+)");

    /** A reason can name one of Warren's exceptions, and stored hashes have the package that the class had before. */
    private static final Map<String, String> FORMER_PACKAGES = Map.of(
            "BatchTooLargeException", "messaging.batch",
            "PostponedException", "messaging.batch",
            "CommitAndFailException", "messaging.consume",
            "ChangedValueException", "messaging.encoding",
            "MisnamedFieldException", "messaging.encoding",
            "UnreadableMessageException", "messaging.events",
            "UntrustedPeerException", "messaging",
            "UnreadableStateException", "saga.store",
            "Calls", "saga.store");

    private CauseGroup() {}

    /** Returns a text that is true for each reason that has it. */
    public static String label(String reason) {
        String text = reason.substring(0, Math.min(reason.length(), LONGEST));
        String label = WORD.matcher(text).replaceAll(word -> {
            var before =
                    BEFORE_CODE.matcher(text).region(Math.max(0, word.start() - LONGEST_BEFORE_CODE), word.start());
            boolean stays = !VARIES.matcher(word.group()).find()
                    || EXCEPTION.matcher(word.group()).matches()
                    || (CODE.matcher(word.group()).matches() && before.find());
            return stays ? "$0" : "…";
        });
        return text.length() < reason.length() ? label + "…" : label;
    }

    /** Like {@link #label(String)}, but keeps the version of the event type, which all members of a group share. */
    public static String label(String reason, @Nullable String type) {
        if (type == null || type.isEmpty() || reason.length() > LONGEST) {
            return label(reason);
        }
        return Stream.of(reason.split("(?<![\\w.-])" + Pattern.quote(type) + "(?![\\w-])", -1))
                .map(CauseGroup::label)
                .collect(Collectors.joining(type));
    }

    public static long hash(String handler, @Nullable String type, String reason) {
        String stable = INTERNAL_CLASS.matcher(reason).replaceAll(name -> {
            String former = FORMER_PACKAGES.get(name.group(1));
            return former == null ? "$0" : "dev.warren." + former + ".$1";
        });
        return Subjects.id(handler + " " + type + " " + label(stable)).getMostSignificantBits();
    }
}
