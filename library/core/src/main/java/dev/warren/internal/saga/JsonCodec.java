package dev.warren.internal.saga;

import java.io.IOException;

/** Converts the application's objects to JSON and back, in the same way as its events. */
public interface JsonCodec {

    String write(Object value) throws IOException;

    <T> T read(String json, Class<T> type) throws IOException;
}
