package dev.warren;

import dev.warren.internal.codec.CheckedCodec;
import java.io.IOException;

/** Converts events with one of the codecs that Warren can check. */
record JacksonCodec(CheckedCodec checked) implements EventCodec {

    @Override
    public byte[] write(Object event) throws IOException {
        return checked.write(event);
    }

    @Override
    public <T> T read(byte[] json, Class<T> type) throws IOException {
        return type.cast(checked.read(json, type));
    }
}
