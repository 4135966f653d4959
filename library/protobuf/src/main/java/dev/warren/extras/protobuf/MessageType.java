package dev.warren.extras.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.List;

/** The message of one schema, for this process and as a {@code .proto} file. Every single field is {@code optional}: missing is not zero. */
final class MessageType {

    final List<Field> fields;
    final Descriptor descriptor;
    private final String schema;

    MessageType(String schema, List<Field> fields) {
        this.schema = schema;
        this.fields = fields;
        var file = FileDescriptorProto.newBuilder()
                .setSyntax("proto3")
                .setName(schema)
                .addMessageType(describe(Field.capitalized(schema), fields));
        try {
            descriptor = FileDescriptor.buildFrom(file.build(), new FileDescriptor[0])
                    .getMessageTypes()
                    .getFirst();
        } catch (DescriptorValidationException e) {
            throw new IllegalArgumentException(
                    "%s cannot be converted to Protobuf: %s Correct its schema or %s."
                            .formatted(schema, e.getMessage(), FieldNumbers.FILE),
                    e);
        }
    }

    private static DescriptorProto describe(String name, List<Field> fields) {
        var message = DescriptorProto.newBuilder().setName(name);
        for (Field field : fields) {
            var described = message.addFieldBuilder()
                    .setName(field.name())
                    .setNumber(field.number())
                    .setType(field.type());
            if (field.isRepeated()) {
                described.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
            } else {
                described.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("_" + field.name());
            }
            if (field.type() == Type.TYPE_MESSAGE) {
                described.setTypeName(field.typeName());
                message.addNestedType(describe(field.typeName(), field.fields()));
            }
        }
        return message.build();
    }

    String proto() {
        return """
                // Generated from schemas/%s.json, which has the rules for the values.
                syntax = "proto3";

                package warren;

                %s""".formatted(schema, proto(descriptor.getName(), fields));
    }

    private static String proto(String name, List<Field> fields) {
        var lines = new StringBuilder();
        for (Field field : fields) {
            if (field.type() == Type.TYPE_MESSAGE) {
                lines.append(proto(field.typeName(), field.fields()));
            }
            lines.append("%s %s %s = %s;%s\n"
                    .formatted(
                            field.isRepeated() ? "repeated" : "optional",
                            field.typeName(),
                            field.name(),
                            field.number(),
                            field.isRequired() ? " // required" : ""));
        }
        return "message %s {\n%s}\n".formatted(name, lines.toString().indent(2));
    }
}
