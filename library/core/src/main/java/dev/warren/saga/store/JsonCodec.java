package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.io.IOException;
import org.apiguardian.api.API;

/** Converts the application's objects to JSON and back, in the same way as its events. */
@API(status = INTERNAL)
public interface JsonCodec {

    String write(Object value) throws IOException;

    <T> T read(String json, Class<T> type) throws IOException;
}
