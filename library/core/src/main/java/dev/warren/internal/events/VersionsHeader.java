package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.support.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;

/**
 * The header that lists the versions in which one transaction sent events of one name and subject. Its last entry says
 * whether each event has a counterpart with equal {@link SharedFields} in every other version. Earlier releases write
 * no such entry, and ignore it as a version that they do not consume.
 */
public final class VersionsHeader {

    public static final String NAME = "warren-versions";

    public static final String PAIRED = "paired";

    private static final String UNPAIRED = "unpaired";

    private VersionsHeader() {}

    /** Returns the header's value, given the messages with one {@link #key}. */
    public static List<String> of(List<Message> sent) {
        var versions = new TreeMap<String, List<Message>>();
        sent.forEach(it -> versions.computeIfAbsent(it.properties().getType(), type -> new ArrayList<>())
                .add(it));
        var value = new ArrayList<String>(versions.keySet());
        if (value.size() > 1) {
            value.add(SharedFields.havePairs(List.copyOf(versions.values())) ? PAIRED : UNPAIRED);
        }
        return List.copyOf(value);
    }

    public static List<String> read(BasicProperties properties) {
        return entries(properties).stream()
                .filter(it -> !it.equals(PAIRED) && !it.equals(UNPAIRED))
                .toList();
    }

    /** Returns whether this message has a counterpart in each listed version. */
    public static boolean isPaired(BasicProperties properties) {
        return entries(properties).contains(PAIRED);
    }

    /** Returns whether the publisher has found that some message lacks a counterpart. */
    public static boolean isUnpaired(BasicProperties properties) {
        return entries(properties).contains(UNPAIRED);
    }

    private static List<String> entries(BasicProperties properties) {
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
        var events = new HashMap<String, List<Message>>();
        messages.forEach(it -> events.computeIfAbsent(key(it.properties()), key -> new ArrayList<>())
                .add(it));
        var values = new HashMap<String, List<String>>();
        events.forEach((key, sent) -> values.put(key, of(sent)));
        return messages.stream()
                .map(message -> {
                    List<String> value = values.getOrDefault(key(message.properties()), List.of());
                    return value.size() > 1 ? message.withHeader(NAME, value) : message;
                })
                .toList();
    }

    /** Returns what the versions of one event have in common: the name of their type, and their subject. */
    public static String key(BasicProperties properties) {
        return Versions.unversioned(String.valueOf(properties.getType())) + " "
                + Headers.text(properties, "cloudEvents:subject");
    }
}
