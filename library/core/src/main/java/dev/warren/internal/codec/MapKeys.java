package dev.warren.internal.codec;

import dev.warren.internal.codec.ValueCheck.Target;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the keys of one message's maps that would change, or would replace another key of their map. */
public final class MapKeys {
    private final ValueForms forms;
    private final Map<Object, String> firstTexts = new HashMap<>();

    /** For each text that was read as the same key as an earlier one, that earlier text. */
    private final Map<String, String> synonyms = new HashMap<>();

    private @Nullable Class<?> changedType;

    MapKeys(ValueForms forms) {
        this.forms = forms;
    }

    /** Returns whether a deserializer must report its keys. That of an application may convert them on purpose. */
    public static boolean covers(Class<?> type, Object deserializer) {
        return ValueCheck.isOfJackson(deserializer) && ValueKind.of(type) != ValueKind.UNTYPED;
    }

    /** Reports a key after Jackson has read it, and returns the key to use. */
    public @Nullable Object read(Class<?> type, String text, @Nullable Object read) {
        if (read == null) {
            // The application's mapper is set to drop unknown constants.
            return null;
        }
        var value = new JsonScalar(/* isNumber= */ false, /* isString= */ true, text);
        if (isChanged(type, value)) {
            changedType = type;
        }
        Object key = ValueCheck.result(value, read);
        String first = firstTexts.putIfAbsent(key, text);
        if (first != null && !first.equals(text)) {
            synonyms.put(text, first);
        }
        return key;
    }

    /** Jackson is strict with the keys of the other kinds. For example, it takes no position for an enum. */
    private boolean isChanged(Class<?> type, JsonScalar value) {
        return switch (ValueKind.of(type)) {
            case INTEGER -> ValueCheck.overflowsByte(type, value);
            case FLOAT -> value.losesDigits(/* isFloat= */ type == Float.class);
            case UUID, DATE -> !forms.allows(Target.of(type), value);
            default -> false;
        };
    }

    void requireUnchanged(byte[] json) {
        if (changedType != null) {
            throw new ChangedValueException(
                    "a key of a map has a form that its type %s does not write. Declare the keys as String"
                            .formatted(changedType.getSimpleName()));
        }
        // A deserializer of keys cannot see which map it fills, and synonyms in different maps do no harm.
        if (!synonyms.isEmpty() && DuplicateKeys.hasSynonyms(json, synonyms)) {
            throw new ChangedValueException("""
                    two keys of a map would be read as one, as "01" and "1" are for a number, or two unknown constants \
                    for an enum. Declare the keys as String""");
        }
    }
}
