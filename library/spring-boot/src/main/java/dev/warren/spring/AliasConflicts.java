package dev.warren.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.EventClass;
import dev.warren.messaging.encoding.JsonFields;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;

/**
 * Recognizes a message with both a property's declared name and its alias from {@link Jackson2Names}. Warren's writer did
 * not produce it, and Jackson would let the later of the two win.
 */
record AliasConflicts(List<JsonFields.Property> renamed) {

    static AliasConflicts of(CheckedCodec reader, Type event) {
        return new AliasConflicts(new EventClass(event)
                .parts().stream()
                        .flatMap(part -> reader.readFields(part, part).properties().stream())
                        .filter(it -> it.aliases().stream().anyMatch(alias -> !alias.equals(it.name())))
                        .toList());
    }

    boolean occurIn(byte[] json, ObjectMapper mapper) {
        try {
            return !renamed.isEmpty() && occurIn(mapper.readTree(json));
        } catch (IOException reportedByTheReader) {
            return false;
        }
    }

    private boolean occurIn(JsonNode node) {
        for (JsonNode child : node) {
            if (occurIn(child)) {
                return true;
            }
        }
        return renamed.stream()
                .anyMatch(it -> node.has(it.name())
                        && it.aliases().stream().anyMatch(alias -> !alias.equals(it.name()) && node.has(alias)));
    }
}
