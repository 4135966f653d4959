package dev.warren.internal.codec;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the unknown fields of one message that differ from a known field only in case or separators. The mapper
 * reports them while it reads, so a message without any is parsed only once.
 */
public final class MisnamedFields {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SEPARATORS = "-_. ";

    private record Suspect(Class<?> owner, String unknown, String known, List<String> aliases) {
        /** A publisher may send both spellings, for example while it renames a field. */
        boolean keepOnlyWhereLost(JsonNode node) {
            boolean isLost = node.hasNonNull(unknown)
                    && !node.hasNonNull(known)
                    && aliases.stream().noneMatch(node::hasNonNull);
            if (!isLost && node instanceof ObjectNode object) {
                object.remove(unknown);
            }
            for (JsonNode child : node) {
                isLost |= keepOnlyWhereLost(child);
            }
            return isLost;
        }

        /** Only the mapper knows which objects belong to the owner, and not to a map or another class. */
        boolean isLostIn(byte[] json, Reader reader) throws IOException {
            JsonNode message = JSON.readTree(json);
            if (!keepOnlyWhereLost(message)) {
                return false;
            }
            var remaining = new MisnamedFields();
            try {
                var unused = reader.read(JSON.writeValueAsBytes(message), remaining);
                return remaining.suspects.contains(this);
            } catch (IOException | RuntimeException needsRemovedField) {
                return true;
            }
        }
    }

    /** Reads a message, and adds the fields that it skips. */
    public interface Reader {
        Object read(byte[] json, MisnamedFields misnamed) throws IOException;
    }

    private final Set<Suspect> suspects = new LinkedHashSet<>();
    private final Map<Class<?>, Set<String>> unknownFields = new HashMap<>();

    /** Allocates nothing, because each added field of each message is compared with all known ones. */
    public static boolean areAlike(String unknown, String known) {
        int i = afterSeparators(unknown, 0);
        int j = afterSeparators(known, 0);
        while (unknown.regionMatches(true, i, known, j, 1)) {
            i = afterSeparators(unknown, i + 1);
            j = afterSeparators(known, j + 1);
        }
        return i == unknown.length() && j == known.length();
    }

    /** Jackson 2 writes {@code isPaid} as {@code paid} for a Lombok or Kotlin class, but not for a record. */
    static boolean differInIs(String one, String other) {
        return isWithIs(one, other) || isWithIs(other, one);
    }

    private static boolean isWithIs(String flag, String name) {
        return flag.startsWith("is")
                && flag.length() > 2
                && !Character.isLowerCase(flag.charAt(2))
                && areAlike(flag.substring(2), name);
    }

    private static int afterSeparators(String name, int start) {
        int position = start;
        while (position < name.length() && SEPARATORS.indexOf(name.charAt(position)) >= 0) {
            position++;
        }
        return position;
    }

    /** @param aliases the other names under which the known field is read */
    public void add(Class<?> owner, String unknown, String known, List<String> aliases) {
        suspects.add(new Suspect(owner, unknown, known, aliases));
    }

    void addUnknown(Class<?> owner, String name) {
        unknownFields.computeIfAbsent(owner, it -> new HashSet<>()).add(name);
    }

    /** @throws MisnamedFieldException if one of the fields has a value that its known counterpart lacks */
    void requireNoneLost(byte[] json, Reader reader) throws IOException {
        for (Suspect suspect : suspects) {
            if (suspect.isLostIn(json, reader)) {
                throw new MisnamedFieldException(suspect.owner(), suspect.unknown(), suspect.known());
            }
        }
    }

    /**
     * Refuses a message of which every field was skipped, or of which only the envelope was read. Reads any other only
     * up to its first known field.
     */
    void requireKnownField(byte[] json, Object event) throws IOException {
        for (var unknown : unknownFields.entrySet()) {
            Class<?> owner = unknown.getKey();
            boolean isRoot = owner.isInstance(event) || owner.getName().contains("Builder");
            // Warren sends no envelope in a body, so such fields are the publisher's own.
            if (isRoot
                    && unknown.getValue().contains(CloudEventEnvelope.VERSION)
                    && !MessageSource.current().sendsZeros()) {
                new CloudEventEnvelope(JSON.readTree(json)).requireDescribedBy(event.getClass(), unknown.getValue());
            }
            if (isRoot && hasOnly(unknown.getValue(), json)) {
                throw new ChangedValueException("""
                        the message has none of the fields of %s. Give the class the publisher's names and nesting, \
                        or add @JsonAlias to its fields""".formatted(event.getClass().getSimpleName()));
            }
        }
    }

    private static boolean hasOnly(Set<String> names, byte[] json) throws IOException {
        try (var parser = JSON.createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME && names.contains(parser.currentName())) {
                parser.nextToken();
                parser.skipChildren();
            }
            return parser.hasToken(JsonToken.END_OBJECT);
        }
    }
}
