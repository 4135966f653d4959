package dev.warren.system.check.collect;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts what a check had no evidence for. */
final class Omissions {

    enum Kind {
        ORDERS_IN_PROGRESS("orders that changed during the check"),
        DEFERRED_EMAILS("emails that are waiting because the recipient's server defers them"),
        EVENTS_OF_ORDERS("the events of orders from before a restore, or whose events have expired or were lost with a"
                + " broker"),
        EVENTS_OF_USERS("the events and past credit limits of users from before a restore or the journal's start"),
        PAYMENTS("an added provider's records of payments"),
        DELIVERIES("deliveries of events from before a restore, a listener's first start or the inbox's oldest entry");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);

    void add(Kind kind, long count) {
        if (count > 0) {
            counts.merge(kind, count, Long::sum);
        }
    }

    List<String> lines() {
        var lines = new ArrayList<String>();
        counts.forEach((kind, count) -> lines.add("%s (%s)".formatted(kind.text, count)));
        return lines;
    }
}
