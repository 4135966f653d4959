package dev.warren.system.topology;

import dev.warren.internal.amqp.ServiceNeeds;
import dev.warren.internal.support.Participant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a {@code service.yml} lacks of the needs of the service's code. */
public record MissingLines(DescribedService described, ServiceNeeds needs) {

    /** Returns each key that lacks something, with its old and its new values. */
    public List<String> lines() {
        ServiceNeeds listed = listed();
        var lines = new ArrayList<String>();
        addIfLacking(lines, "consumes", listed.consumes(), needs.consumes());
        Map<String, Set<String>> handlers = new TreeMap<>(listed.handlers());
        needs.handlers().forEach((name, types) -> handlers.merge(name, types, MissingLines::union));
        if (!handlers.equals(listed.handlers())) {
            lines.add("handlers:");
            handlers.forEach((name, types) -> lines.add("  " + line(name, types)));
        }
        addIfLacking(lines, "publishes", described.says(), needs.publishes());
        addIfLacking(lines, "answers", listed.answers(), needs.answers());
        return lines;
    }

    /**
     * Returns whether the service cannot work without them. It may bind its own queues to the exchanges that it already
     * reads, and may publish any type to its own exchange. Answers to approval requests go to another one.
     */
    public boolean areRequired() {
        ServiceNeeds listed = listed();
        // Permissions do not tell a queue from an exchange of the same name.
        var readable =
                union(consumedExchanges(listed), Set.of(described.participant().queue()));
        return !listed.handlers().keySet().containsAll(needs.handlers().keySet())
                || !listed.answers().containsAll(needs.answers())
                || (!described.isApprover() && needs.publishes().stream().anyMatch(ApprovalAnswers.TYPES::contains))
                || !readable.containsAll(consumedExchanges(needs));
    }

    private ServiceNeeds listed() {
        return ServiceNeeds.of(described.participant());
    }

    private static Set<String> consumedExchanges(ServiceNeeds service) {
        return Stream.concat(Stream.of(service.consumes()), service.handlers().values().stream())
                .flatMap(Set::stream)
                .map(Participant::exchangeOf)
                .collect(Collectors.toSet());
    }

    private static void addIfLacking(List<String> lines, String key, Set<String> listed, Set<String> needed) {
        if (!listed.containsAll(needed)) {
            lines.add(line(key, union(listed, needed)));
        }
    }

    private static Set<String> union(Set<String> some, Set<String> more) {
        var all = new TreeSet<>(some);
        all.addAll(more);
        return all;
    }

    private static String line(String key, Collection<String> types) {
        return "%s: [%s]".formatted(key, String.join(", ", new TreeSet<>(types)));
    }
}
