package dev.warren.internal.codec;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;

/** A framework's codec, which leaves everything that it does not override to Warren's codec. */
public interface ForwardingCodec extends CheckedCodec {

    CheckedCodec own();

    @Override
    default boolean isDefault() {
        return own().isDefault();
    }

    @Override
    default byte[] write(Object event) throws IOException {
        return own().write(event);
    }

    @Override
    default Object read(byte[] json, Type type) throws IOException {
        return own().read(json, type);
    }

    @Override
    default int jacksonVersion(Class<?> event) {
        return own().jacksonVersion(event);
    }

    @Override
    default List<String> unwrittenFields(Class<?> event, Class<?> type) {
        return own().unwrittenFields(event, type);
    }

    @Override
    default List<String> unreadFields(Class<?> event, Class<?> type) {
        return own().unreadFields(event, type);
    }

    @Override
    default JsonFields writtenFields(Class<?> event, Class<?> type) {
        return own().writtenFields(event, type);
    }

    @Override
    default JsonFields readFields(Class<?> event, Class<?> type) {
        return own().readFields(event, type);
    }

    @Override
    default Optional<String> cannotCreate(Class<?> event, Class<?> type) {
        return own().cannotCreate(event, type);
    }
}
