package dev.warren.spring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.codec.JsonFields;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The declared names of the properties that have an alias from {@link Jackson2Names}. Warren's writer does not use them,
 * so a message that does is another writer's, and is read without the aliases.
 */
record DeclaredNames(Set<String> names) {

    static DeclaredNames of(CheckedCodec reader, Type event) {
        return new DeclaredNames(new EventClass(event)
                .parts().stream()
                        .flatMap(part -> reader.readFields(part, part).properties().stream())
                        .filter(it -> it.aliases().stream().anyMatch(alias -> !alias.equals(it.name())))
                        .map(JsonFields.Property::name)
                        .collect(Collectors.toSet()));
    }

    /** Writes the event again, because a map or another class may have the same name in Warren's own message. */
    boolean areUsedIn(byte[] json, Object event, Jackson2Codec writer) throws IOException {
        if (names.isEmpty()) {
            return false;
        }
        JsonNode received = writer.mapper().readTree(json);
        if (names.stream().allMatch(it -> received.findValue(it) == null)) {
            return false;
        }
        try {
            JsonNode written = writer.mapper().readTree(writer.write(event));
            return names.stream().anyMatch(it -> count(received, it) > count(written, it));
        } catch (IOException notOfThisWriter) {
            return true;
        }
    }

    private static long count(JsonNode node, String name) {
        long found = node.has(name) ? 1 : 0;
        for (JsonNode child : node) {
            found += count(child, name);
        }
        return found;
    }
}
