package dev.warren.internal.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/** Finds JSON of which a mapper would read only a part: two values for one key, or a second value after the first. */
final class DuplicateKeys {
    private static final JsonFactory LENIENT = new JsonFactory();
    private static final JsonFactory STRICT = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private DuplicateKeys() {}

    static boolean hasSecondValue(byte[] json) {
        try (var parser = STRICT.createParser(json)) {
            parser.nextToken();
            parser.skipChildren();
            return parser.nextToken() != null;
        } catch (IOException duplicateOrNoStandardJson) {
            return hasDifferentValues(json);
        }
    }

    /** @param synonyms the key that each of some other keys stands for */
    static boolean hasSynonyms(byte[] json, Map<String, String> synonyms) {
        var open = new ArrayDeque<Map<String, String>>();
        try (var parser = LENIENT.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT) {
                    open.push(new HashMap<>());
                } else if (token == JsonToken.END_OBJECT) {
                    open.pop();
                } else if (token == JsonToken.FIELD_NAME) {
                    String key = parser.getText();
                    String earlier = open.element().put(synonyms.getOrDefault(key, key), key);
                    if (earlier != null && !earlier.equals(key)) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException onlyTheApplicationsMapperReadsIt) {
            return false;
        }
    }

    /** An equal value is harmless. Jackson writes one if a class has a property with the name of its type id. */
    private static boolean hasDifferentValues(byte[] json) {
        var open = new ArrayDeque<Map<String, String>>();
        try (var parser = LENIENT.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isStructEnd()) {
                    open.pop();
                } else if (token != JsonToken.FIELD_NAME) {
                    String key = parser.currentName();
                    String earlier = key == null ? null : open.element().put(key, parser.getText());
                    if (earlier != null && (token.isStructStart() || !earlier.equals(parser.getText()))) {
                        return true;
                    }
                    if (token.isStructStart()) {
                        open.push(new HashMap<>());
                    }
                }
            }
            return false;
        } catch (IOException onlyTheApplicationsMapperReadsIt) {
            return false;
        }
    }
}
