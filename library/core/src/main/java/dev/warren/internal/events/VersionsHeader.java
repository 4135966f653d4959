package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.support.Versions;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The header that lists the versions in which an event was sent. A consumer of one of them skips the others. */
public final class VersionsHeader {

    public static final String NAME = "warren-versions";

    private VersionsHeader() {}

    public static List<String> read(BasicProperties properties) {
        return Headers.of(properties).get(NAME) instanceof List<?> types
                ? types.stream().map(it -> String.valueOf(Headers.text(it))).toList()
                : List.of();
    }

    /** Returns the versions of this event that were sent too, and are older than this message's. */
    public static List<String> older(BasicProperties properties) {
        return read(properties).stream()
                .filter(it -> Versions.isOlder(it, String.valueOf(properties.getType())))
                .toList();
    }

    /** Adds the header to those messages of one decision that are versions of each other. */
    public static List<Message> addToAll(List<Message> messages) {
        if (messages.size() < 2) {
            return messages;
        }
        var types = new HashMap<String, Set<String>>();
        messages.forEach(it -> types.computeIfAbsent(key(it.properties()), key -> new TreeSet<>())
                .add(it.properties().getType()));
        return messages.stream()
                .map(message -> {
                    var sent = types.getOrDefault(key(message.properties()), Set.of());
                    return sent.size() > 1 ? message.withHeader(NAME, List.copyOf(sent)) : message;
                })
                .toList();
    }

    /** Returns what the versions of one event have in common: the name of their type, and their subject. */
    public static String key(BasicProperties properties) {
        return Versions.unversioned(String.valueOf(properties.getType())) + " "
                + Headers.text(properties, "cloudEvents:subject");
    }
}
