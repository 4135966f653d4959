package dev.warren;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.Repeats.Repeat;
import dev.warren.Warren.Handler;
import dev.warren.messaging.Contract;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Retries;
import dev.warren.messaging.requests.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a service publishes, consumes and answers, as its builder collects it, and what follows from that. */
final class Description {

    final String name;
    final Set<Class<?>> published = new LinkedHashSet<>();
    final Set<Class<?>> consumed = new LinkedHashSet<>();
    final Map<Class<?>, Handler<Object>> handlers = new HashMap<>();
    final Map<Class<?>, Retries> retries = new HashMap<>();
    final List<Repeat> repeats = new ArrayList<>();
    final List<Answer<?, ?>> answers = new ArrayList<>();
    boolean catchesUp;
    ObjectMapper json = DefaultJson.mapper();

    Description(String name) {
        this.name = name;
    }

    Events events() {
        return new Events(
                json, Stream.concat(published.stream(), consumed.stream()).toList());
    }

    Contract<Object> contract() {
        return events().contract(names(published.stream()));
    }

    Participant participant() {
        var requests = answers.stream().map(it -> it.request().name()).collect(Collectors.toSet());
        return new Participant(name, noun(), names(consumed.stream()), requests, catchesUp, catchesUp);
    }

    Set<String> consumedInOrder() {
        return names(consumed.stream().filter(Events::isOrdered));
    }

    void requireHandlers() {
        var without = names(Stream.concat(consumed.stream(), retries.keySet().stream())
                .filter(event -> !handlers.containsKey(event)));
        if (!without.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has no handler for %s: add one by on(…), or start it with a decider".formatted(name, without));
        }
    }

    void requireNoHandlers() {
        var handled = names(Stream.concat(handlers.keySet().stream(), retries.keySet().stream()));
        if (!handled.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has a decider, and handlers or their retries for %s: name those by consumes(…), and let the decider see to them"
                            .formatted(name, handled));
        }
        var ordered = names(events().types().values().stream().filter(Events::isOrdered));
        if (!ordered.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has a decider, which tells older from newer by the sequence: take \"ordered\" from %s"
                            .formatted(name, ordered));
        }
    }

    private static Set<String> names(Stream<Class<?>> events) {
        return events.map(Events::nameOf).collect(Collectors.toCollection(TreeSet::new));
    }

    private String noun() {
        var nouns = names(published.stream()).stream()
                .map(Events::nounOf)
                .distinct()
                .toList();
        if (nouns.size() > 1) {
            throw new IllegalArgumentException(
                    "%s publishes events about %s: one service publishes events about one thing, and is the only one that does"
                            .formatted(name, String.join(" and ", nouns)));
        }
        return nouns.isEmpty() ? name : nouns.getFirst();
    }
}
