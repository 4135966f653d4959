package dev.warren.internal.saga;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names under which an instance stores its steps: {@code pay}, {@code reserve[item]} for an item, {@code charge[3]}
 * for an iteration, {@code approval/1} for a reminder, and {@code (update 001 AddressChanged)} for an early update.
 */
public final class StepNames {

    private static final Pattern EARLY_UPDATE = Pattern.compile("\\(update \\d+ (.*)\\)");

    private StepNames() {}

    /** Returns the name of the step in the definition. */
    public static String base(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) == '[' || name.charAt(i) == '/') {
                return name.substring(0, i);
            }
        }
        return name;
    }

    static String renamed(String name, Map<String, String> bases) {
        String base = bases.isEmpty() ? name : base(name);
        return bases.containsKey(base) ? bases.get(base) + name.substring(base.length()) : name;
    }

    static String occurrence(String step, Object itemOrIteration) {
        return step + "[" + itemOrIteration + "]";
    }

    /** Returns the item or iteration in a step's name, or null. */
    static @Nullable String suffix(String name) {
        return name.endsWith("]") && name.contains("[")
                ? name.substring(name.indexOf('[') + 1, name.length() - 1)
                : null;
    }

    /** @param index from 0 */
    static String reminder(String step, int index) {
        return step + "/" + (index + 1);
    }

    /** Returns the step that a reminder belongs to, or null if the name is not that of a reminder. */
    public static @Nullable String ownerOfReminder(String name) {
        int slash = name.lastIndexOf('/');
        return slash < 0 || name.endsWith("]") ? null : name.substring(0, slash);
    }

    /** These names sort by their number. */
    static String earlyUpdate(int number, Class<?> event) {
        return String.format(Locale.ROOT, "(update %03d %s)", number, event.getSimpleName());
    }

    /** A cancellation or reply that sorts among the updates. */
    static String lateMessage(int number) {
        return String.format(Locale.ROOT, "(update %03d) late", number);
    }

    static boolean isLateMessage(String name) {
        return name.endsWith(") late");
    }

    /** Returns the name of the same early update after its class has changed. */
    static String withEvent(String earlyUpdate, Class<?> event) {
        return earlyUpdate.substring(0, earlyUpdate.lastIndexOf(' ') + 1) + event.getSimpleName() + ")";
    }

    /** Returns the simple name of the event's class, or null if the name is not that of an early update. */
    static @Nullable String eventOfEarlyUpdate(String name) {
        if (!name.startsWith("(")) {
            return null;
        }
        var match = EARLY_UPDATE.matcher(name);
        return match.matches() ? match.group(1) : null;
    }
}
