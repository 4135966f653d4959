package dev.warren.extras.protobuf;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A property of a JSON Schema as a field of Protobuf.
 *
 * @param property its name in JSON
 * @param fields of its own, if it is a message
 */
record Field(String property, int number, Type type, boolean isRepeated, boolean isRequired, List<Field> fields) {

    /** Such as {@code unit_price}. */
    String name() {
        return property.replaceAll("([a-z0-9])([A-Z])", "$1_$2")
                .replaceAll("\\W", "_")
                .toLowerCase(Locale.ROOT);
    }

    /** Such as {@code string}, or {@code UnitPrice} of a message. */
    String typeName() {
        return type == Type.TYPE_MESSAGE
                ? capitalized(name())
                : type.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
    }

    static String capitalized(String words) {
        return Pattern.compile("(?:^|[._-]+)(.)")
                .matcher(words)
                .replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
    }
}
