package dev.warren;

import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.FrameworkHeaders;
import dev.warren.messaging.encoding.MessageBody;
import dev.warren.messaging.encoding.MessageBody.Mapper;
import java.io.IOException;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Writes the body of each message that a service publishes. Thread-safe.
 *
 * @param plain the classes that go to an existing exchange
 * @param marksMapper whether their messages state that a mapper which the application has set wrote them
 */
record EventWriter(EventCodec codec, Set<Class<?>> plain, FrameworkHeaders frameworkHeaders, boolean marksMapper)
        implements BiFunction<String, Object, byte[]>, MessageBody.Writer {

    @Override
    public byte[] apply(String name, Object event) {
        return body(event).json();
    }

    @Override
    public MessageBody body(Object event) {
        boolean isPlain = plain.contains(event.getClass());
        Mapper given = isPlain && marksMapper ? Mapper.APPLICATION : Mapper.UNMARKED;
        try {
            if (!(codec instanceof JacksonCodec(CheckedCodec checked))) {
                return new MessageBody(codec.write(event), given);
            }
            var ofFramework = checked.writeWithFramework(event, isPlain);
            return ofFramework.isPresent()
                    ? new MessageBody(ofFramework.get(), checked.usesSerde() ? Mapper.SERDE : Mapper.APPLICATION)
                    : new MessageBody(checked.write(event), checked.isDefault() ? Mapper.UNMARKED : given);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "%s cannot be written as JSON: %s"
                            .formatted(event.getClass().getName(), Events.reason(e)),
                    e);
        }
    }
}
