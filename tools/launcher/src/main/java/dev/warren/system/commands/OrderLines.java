package dev.warren.system.commands;

import dev.warren.system.commands.Logs.LogLine;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Selects the log entries that mention an order. A line without a time begins an entry only if it names an order, and is
 * neither part of a stack trace nor a database's detail. For one thread.
 */
final class OrderLines implements AutoCloseable {

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern LOGGED_ORDER = Pattern.compile(" order=(" + ID + ")");

    private static final Pattern CONTINUATION = Pattern.compile("\\s+at "
            + "|\\s*(Caused by|Suppressed|DETAIL|HINT):|\\s+(?i:detail|hint|where):"
            + "|([a-z]\\w*\\.){2,9}[A-Z][\\w$]*:");

    private final String order;
    private final Logs shopLogs;
    private final Set<String> orders = new HashSet<>();
    private final Set<String> inTraceback = new HashSet<>();
    private final Map<String, Boolean> isInEntry = new HashMap<>();

    OrderLines(String order, Path folder) {
        this.order = order;
        this.shopLogs = Logs.ofShop(folder);
        orders.add(order);
    }

    /** Call it with every line, in order. */
    boolean includes(LogLine line) {
        boolean continues =
                isInTraceback(line) || CONTINUATION.matcher(line.text()).lookingAt();
        if (line.hasTime() || (!continues && namesOrder(line.text()))) {
            isInEntry.put(line.instance(), line.text().contains(order));
        }
        return isInEntry.getOrDefault(line.instance(), false);
    }

    /** A traceback of Python ends with its first line that is not indented, which is the exception. */
    private boolean isInTraceback(LogLine line) {
        if (line.text().startsWith("Traceback (")) {
            inTraceback.add(line.instance());
            return true;
        }
        return line.text().startsWith(" ")
                ? inTraceback.contains(line.instance())
                : inTraceback.remove(line.instance());
    }

    private boolean namesOrder(String text) {
        return ID.matcher(text).results().map(MatchResult::group).anyMatch(this::isOrder);
    }

    /** Users and messages have such ids too, so the shop's logs decide. They are read once, and only as far as needed. */
    private boolean isOrder(String id) {
        while (!orders.contains(id)) {
            Optional<LogLine> line = shopLogs.next();
            if (line.isEmpty()) {
                return false;
            }
            LOGGED_ORDER.matcher(line.get().text()).results().forEach(it -> orders.add(it.group(1)));
        }
        return true;
    }

    @Override
    public void close() {
        shopLogs.close();
    }
}
