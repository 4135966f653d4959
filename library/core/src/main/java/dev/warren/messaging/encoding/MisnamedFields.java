package dev.warren.messaging.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Collects the unknown fields of one message that differ from a known field only in case or separators. The mapper
 * reports them while it reads, so a message without any is parsed only once.
 */
@ApiStatus.Internal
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

    /** @throws MisnamedFieldException if one of the fields has a value that its known counterpart lacks */
    public static Object read(byte[] json, Reader reader) throws IOException {
        var misnamed = new MisnamedFields();
        Object value = reader.read(json, misnamed);
        for (Suspect suspect : misnamed.suspects) {
            if (suspect.isLostIn(json, reader)) {
                throw new MisnamedFieldException(suspect.owner(), suspect.unknown(), suspect.known());
            }
        }
        return value;
    }
}
