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
 */
record EventWriter(EventCodec codec, Set<Class<?>> plain, FrameworkHeaders frameworkHeaders)
        implements BiFunction<String, Object, byte[]>, MessageBody.Writer {

    @Override
    public byte[] apply(String name, Object event) {
        return body(event).json();
    }

    @Override
    public MessageBody body(Object event) {
        boolean isPlain = plain.contains(event.getClass());
        try {
            if (!(codec instanceof JacksonCodec(CheckedCodec checked))) {
                return new MessageBody(codec.write(event), isPlain ? Mapper.APPLICATION : Mapper.UNMARKED);
            }
            var ofFramework = checked.writeWithFramework(event, isPlain);
            return ofFramework.isPresent()
                    ? new MessageBody(ofFramework.get(), checked.usesSerde() ? Mapper.SERDE : Mapper.APPLICATION)
                    : new MessageBody(
                            checked.write(event),
                            isPlain && !checked.isDefault() ? Mapper.APPLICATION : Mapper.UNMARKED);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "%s cannot be written as JSON: %s"
                            .formatted(event.getClass().getName(), Events.reason(e)),
                    e);
        }
    }
}
