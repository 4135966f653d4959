package dev.warren;

import dev.warren.internal.codec.CheckedCodec;
import java.io.IOException;
import java.lang.reflect.Type;

/** The application's {@link EventCodec}, whose rules Warren does not know. */
record CustomCodec(EventCodec codec) implements CheckedCodec {

    @Override
    public boolean isCustom() {
        return true;
    }

    @Override
    public byte[] write(Object event) throws IOException {
        return codec.write(event);
    }

    /** The start refuses a generic event class. */
    @Override
    public Object read(byte[] json, Type type) throws IOException {
        return codec.read(json, (Class<?>) type);
    }
}
